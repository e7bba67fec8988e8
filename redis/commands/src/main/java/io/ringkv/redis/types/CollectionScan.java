package io.ringkv.redis.types;

import io.ringkv.model.keys.Glob;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One call of {@code HSCAN}, {@code SSCAN} or {@code ZSCAN}. */
public final class CollectionScan {
    private static final int PATTERN_BYTES_MAX = 4_096;
    private static final int COMPARISONS_PER_STEP = 100;
    private static final int WORD_OVERHEAD_BYTES = 32;

    private final Keyspace keys;
    private final long cursor;
    private final List<byte[]> words = new ArrayList<>();
    private long count = 10;
    private @Nullable Glob match;
    private int patternLength;
    private boolean withValues = true;

    public CollectionScan(Args args, Keyspace keys) throws RespException {
        this.keys = keys;
        this.cursor = args.cursor(2);
    }

    /**
     * Like Redis, this ignores the options if the key does not exist.
     *
     * @param isCompact whether Redis would return the collection in one call, on which programs have come to rely
     */
    public void parseOptions(Args args, long size, boolean isCompact) throws RespException {
        for (int i = 3; size > 0 && i < args.count(); i++) {
            if (args.is(i, "count", 1)) {
                count = args.integer(++i);
            } else if (args.is(i, "match", 1)) {
                patternLength = args.bytes(++i).length;
                match = new Glob(args.bytes(i));
            } else if (args.is(i, "novalues", 0) || args.is(i, "noscores", 0)) {
                String command = args.is(i, "novalues", 0) ? "HSCAN" : "ZSCAN";
                if (!args.name().equalsIgnoreCase(command)) {
                    throw new RespException("ERR " + args.text(i).toUpperCase(Locale.ROOT)
                            + " option can only be used in " + command);
                }
                withValues = false;
            } else {
                throw RespException.syntax();
            }
            if (count < 1) {
                throw RespException.syntax();
            }
        }
        if (patternLength > PATTERN_BYTES_MAX) {
            throw new RespException("ERR a pattern has at most " + PATTERN_BYTES_MAX + " bytes");
        }
        count = isCompact ? Math.max(count, size) : count;
    }

    public long cursor() {
        return cursor;
    }

    public long count() {
        return count;
    }

    /** Adds an element to the reply if it matches. Only a set has no value. */
    public void add(byte[] name, byte @Nullable [] value) {
        keys.spend((long) patternLength * name.length / COMPARISONS_PER_STEP);
        if (match == null || match.matches(name)) {
            addWord(name);
            if (value != null && withValues) {
                addWord(value);
            }
        }
    }

    private void addWord(byte[] word) {
        keys.reserve(WORD_OVERHEAD_BYTES + word.length);
        words.add(word);
    }

    public void write(long nextCursor, RespWriter out) {
        out.array(2);
        out.bulk(Long.toString(nextCursor));
        out.array(words.size());
        words.forEach(out::bulk);
    }
}
