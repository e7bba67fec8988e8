package io.ringkv.redis.rdb;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.CollectionDiff;
import io.ringkv.redis.collection.CollectionDiff.Stored;
import io.ringkv.redis.collection.CommandSink;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Turns changes of keys into the commands of Redis' replication stream, in a form that the target executes. */
public final class ReplicaCommands {
    private final RdbTarget target;
    private final String marker;
    private final CommandSink out;

    /** @param marker as for a {@link CollectionDiff} */
    public ReplicaCommands(RdbTarget target, String marker, CommandSink out) {
        this.marker = marker;
        this.target = target;
        this.out = out;
    }

    public void delete(byte[] key) {
        out.add("DEL", key);
    }

    /** The row must hold a string without pages. */
    public void set(byte[] key, Row row) {
        if (row.expiryMs() == Row.NEVER) {
            out.add("SET", key, row.value());
        } else {
            out.add("SET", key, row.value(), "PXAT", row.expiryMs());
        }
    }

    /**
     * Updates a collection or a paged string. A step throws an {@link UnloadableKeyException} if the target could not load the key.
     *
     * @param before what the replica has; null if that is not known
     * @param isUnchanged as for a {@link CollectionDiff}
     */
    public Steps update(
            byte[] key, @Nullable Stored before, Stored after, Predicate<PageId> isUnchanged) {
        ValueType type = Objects.requireNonNull(after.row().type());
        CollectionDiff diff = new CollectionDiff(
                key, isUnchanged, command -> translate(key, type, command), marker);

        Steps content = before == null ? diff.rebuild(after) : diff.between(before, after);
        return content.thenRun(() -> {
            if (after.row().expiryMs() != Row.NEVER) {
                out.add("PEXPIREAT", key, after.row().expiryMs());
            } else if (before != null && before.row().expiryMs() != Row.NEVER) {
                out.add("PERSIST", key);
            }
        });
    }

    private void translate(byte[] key, ValueType type, List<byte[]> command) {
        List<byte[]> words = CollectionPart.withoutKey(command);
        String problem =
                CollectionPart.name(words).equals("DEL") ? "" : target.problem(type, words);
        if (!problem.isEmpty()) {
            throw new UnloadableKeyException(problem);
        }
        ExpiringField field = type == ValueType.HASH ? ExpiringField.ofCommand(words) : null;
        if (field != null) {
            // Redis 7.4 has no HSETEX.
            out.add("HSET", key, field.name(), field.value());
            out.add("HPEXPIREAT", key, field.deadlineMs(), "FIELDS", 1, field.name());

        } else {
            out.accept(command);
        }
    }

    /** Its message is a {@link RdbTarget#problem}. */
    public static final class UnloadableKeyException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnloadableKeyException(String problem) {
            super(problem);
        }
    }
}
