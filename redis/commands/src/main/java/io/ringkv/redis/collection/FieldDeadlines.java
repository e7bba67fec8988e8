package io.ringkv.redis.collection;

import io.ringkv.model.record.FieldExpiry;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The deadlines of a hash's fields, in two more trees of its head. Counting the expired fields takes one search, and
 * finding them reads no others.
 *
 * <pre>
 *   by time:   deadline 8 | field  -> nothing
 *   by field:  hash 4 | field      -> deadline 8
 * </pre>
 */
final class FieldDeadlines {
    private static final int BY_TIME = 2;
    private static final int BY_FIELD = 3;

    private final Head head;
    private final long nowMs;

    /** -1 until it is needed. */
    private long expiredCount = -1;

    FieldDeadlines(Head head, long nowMs) {
        this.head = head;
        this.nowMs = nowMs;
    }

    long count() {
        return head.hasTree(BY_TIME) ? byTime().size() : 0;
    }

    private Tree byTime() {
        return head.tree(BY_TIME);
    }

    private HashIndex byField() {
        return new HashIndex(head.tree(BY_FIELD));
    }

    /** Returns the number of fields that have expired, and are still stored. */
    long expiredCount() {
        if (expiredCount < 0) {
            expiredCount = count() == 0 ? 0 : byTime().rank(timeKey(nowMs + 1, Entry.empty()));
        }
        return expiredCount;
    }

    /** Returns {@link Row#NEVER} for a field without a deadline. */
    long of(byte[] field) {
        return decode(count() == 0 ? null : byField().get(field));
    }

    private static long decode(byte @Nullable [] deadline) {
        return deadline == null ? Row.NEVER : Bytes.getLong(deadline, 0);
    }

    boolean isPast(long deadlineMs) {
        return deadlineMs != Row.NEVER && deadlineMs <= nowMs;
    }

    boolean hasExpired(byte[] field) {
        return expiredCount() > 0 && isPast(of(field));
    }

    /** @param deadlineMs in the future */
    void set(byte[] field, long deadlineMs) {
        long before = decode(byField().put(field, timeKey(deadlineMs, Entry.empty())));
        if (before != deadlineMs) {
            unlist(field, before);
            byTime().put(timeKey(deadlineMs, field), Entry.empty());
        }
    }

    /** Returns the deadline that the field had. */
    long remove(byte[] field) {
        long before = decode(count() == 0 ? null : byField().remove(field));
        unlist(field, before);
        return before;
    }

    private void unlist(byte[] field, long deadlineMs) {
        if (deadlineMs != Row.NEVER) {
            byTime().remove(timeKey(deadlineMs, field));
            expiredCount -= expiredCount > 0 && isPast(deadlineMs) ? 1 : 0;
        }
    }

    /** Returns the fields that have expired first. The deadlines must not change while they are read. */
    Iterable<byte[]> expired(long countMax) {
        return Iterables.map(
                byTime().range(0, Math.min(countMax, expiredCount()), false),
                entry -> Arrays.copyOfRange(entry.key(), Long.BYTES, entry.key().length));
    }

    /** Passes on each field whose deadline differs from an older version. */
    Steps changesSince(
            FieldDeadlines older, Predicate<PageId> isUnchanged, Consumer<byte[]> listener) {
        return byField()
                .changesSince(
                        older.byField(),
                        isUnchanged,
                        (field, before, after) -> listener.accept(field));
    }

    /** @param storedFields how many fields the hash has, the expired ones included */
    @Nullable
    FieldExpiry summary(long storedFields) {
        long count = count();
        return count == 0
                ? null
                : new FieldExpiry(
                        deadlineAt(0),
                        count == storedFields ? deadlineAt(count - 1) : Row.NEVER,
                        nowMs);
    }

    private long deadlineAt(long rank) {
        return decode(byTime().at(rank).key());
    }

    private static byte[] timeKey(long deadlineMs, byte[] field) {
        return ByteBuffer.allocate(Long.BYTES + field.length)
                .putLong(deadlineMs)
                .put(field)
                .array();
    }
}
