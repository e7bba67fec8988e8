package io.ringkv.redis.collection;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.wire.Doubles;

import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Produces the Redis commands that turn an older version of a paged collection or string into a newer one. It reads all inner
 * pages, because a change that adds no element leaves them as they are, but only the leaves that have changed. The key's expiry
 * is not included.
 *
 * @param isUnchanged whether a page of the newer version has not been written since the older one
 * @param marker a value that no list has, because no client knows it
 */
public record CollectionDiff(
        byte[] key, Predicate<PageId> isUnchanged, CommandSink out, String marker) {
    private static final int COMMAND_BYTES = 16 << 10;

    /** The row of a key, and the pages of its slot at the same moment. */
    public record Stored(Row row, PageReader pages) {
        private Head head() {
            return new Head(new PageBuffer(pages), row);
        }

        private StringValue string() {
            return new StringValue(new PageBuffer(pages), row);
        }
    }

    /** Replaces the whole key. */
    public Steps rebuild(Stored value) {
        out.add("DEL", key);
        if (value.row.type() == ValueType.STREAM) {
            return new StreamRestore(key, new StreamValue(value.head())).createOnRedis(out);
        }
        CollectionDump dump = new CollectionDump(key, value.row, value.pages);
        return () -> {
            if (!dump.hasNext()) {
                return false;
            }
            if (dump.prepare()) {
                out.accept(dump.next(COMMAND_BYTES));
            }
            return true;
        };
    }

    public Steps between(Stored before, Stored after) {
        Supplier<Steps> rebuild = () -> rebuild(after);
        ValueType type = Objects.requireNonNull(after.row.type());
        if (before.row.type() != type || !before.row.hasPages() || !after.row.hasPages()) {
            return rebuild.get();
        }
        return switch (type) {
            case HASH, SET ->
                hash(type, new HashValue(before.head()), new HashValue(after.head()), rebuild);
            case ZSET ->
                sortedSet(new SortedSetValue(before.head()), new SortedSetValue(after.head()));
            case LIST -> new ListDiff(this, before.head(), after.head());
            case STREAM -> new StreamDiff(this, before.head(), after.head()).steps(rebuild);
            case STRING -> string(before.string(), after.string(), rebuild);
            // No command of Redis changes the counters of a filter, or a node of a document by its
            // id.
            case JSON, BLOOM -> rebuild.get();
        };
    }

    private Steps hash(ValueType type, HashValue before, HashValue after, Supplier<Steps> rebuild) {
        if (before.isSmall() || after.isSmall()) {
            return rebuild.get();
        }
        return after.changesSince(before, isUnchanged, (field, old, value) -> {
            if (type == ValueType.SET) {
                out.add(value == null ? "SREM" : "SADD", key, field);
            } else if (value == null) {
                out.add("HDEL", key, field);
            } else {
                out.accept(CollectionPart.withKey(
                        ExpiringField.toCommand(field, value, after.deadline(field)), key));
            }
        });
    }

    private Steps sortedSet(SortedSetValue before, SortedSetValue after) {
        return after.changesSince(before, isUnchanged, (member, score) -> {
            if (score == null) {
                out.add("ZREM", key, member);
            } else {
                out.add("ZADD", key, Doubles.text(score), member);
            }
        });
    }

    private Steps string(StringValue before, StringValue after, Supplier<Steps> rebuild) {
        if (after.length() < before.length()) {
            return rebuild.get();
        }
        if (after.length() > before.length()) {
            setRange(Extent.lastZero(after.length()));
        }
        return after.changesSince(before, isUnchanged, this::setRange);
    }

    private void setRange(Extent extent) {
        out.accept(CollectionPart.withKey(extent.toCommand(), key));
    }
}
