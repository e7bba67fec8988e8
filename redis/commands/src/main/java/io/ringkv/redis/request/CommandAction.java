package io.ringkv.redis.request;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A Redis command.
 *
 * @param cursor asks for the next chunk of a long reply to the same command; otherwise null
 */
public record CommandAction(
        Args args, boolean resp3, @Nullable String cursor) implements Action {
    private static final int GROUP_KEYS_MAX = 4 * Limits.OPERATION_KEYS_MAX;
    private static final int GROUP_BYTES_MAX = 4 << 20;

    public CommandAction(Args args, boolean resp3) {
        this(args, resp3, null);
    }

    @Override
    public Verb verb() {
        return Verb.CALL;
    }

    @Override
    public byte[] key() {
        return args.keys().get(0);
    }

    @Override
    public List<byte[]> keys() {
        return args.keys();
    }

    @Override
    public int keyCount() {
        return args.keys().size();
    }

    @Override
    public long wordCount() {
        return args.count();
    }

    @Override
    public long bytes() {
        return args.size();
    }

    @Override
    public boolean writes() {
        return args.writes();
    }

    @Override
    public boolean copiesValues() {
        return args.command().copiesValues();
    }

    /** As a transaction, such an {@code MGET}, {@code MSET} or {@code DEL} would lock most slots for much longer than its turn takes. */
    @Override
    public boolean isLargeForGroup() {
        return isLarge()
                && (args.command().merge() == null
                        || keyCount() > GROUP_KEYS_MAX
                        || bytes() > GROUP_BYTES_MAX);
    }

    @Override
    public int databaseAfter(int current) {
        return args.databaseAfter(current);
    }
}
