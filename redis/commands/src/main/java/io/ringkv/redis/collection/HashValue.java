package io.ringkv.redis.collection;

import io.ringkv.model.record.FieldExpiry;
import io.ringkv.model.record.Row;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.EntryReader;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.KeyDiff;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A hash, or a set, whose members are fields with empty values. A small one keeps the order of insertion, as in Redis.
 * A larger one is a {@link HashIndex}. At most one of the two trees has entries. Expired fields are hidden until
 * {@link #removeExpired} removes them.
 */
public final class HashValue {
    /** The size, in pages, at which the fields move to the index. */
    private static final int SMALL_PAGES_MAX = 4;

    /** A search takes longer than reading this many entries in order. */
    private static final int ENTRIES_PER_SEARCH = 4;

    private final Head head;
    private final Tree small;
    private final Tree large;
    private final HashIndex index;
    private final FieldDeadlines deadlines;

    /** The stored ranks of the expired fields, in order; null until {@link #at} needs them. */
    private long @Nullable [] expiredRanks;

    /** Opens a set, or a hash as it is stored. */
    public HashValue(Head head) {
        this(head, 0);
    }

    /** @param nowMs fields up to this deadline have expired */
    public HashValue(Head head, long nowMs) {
        this.head = head;
        small = head.tree(0).neverPaged();
        large = head.tree(1);
        index = new HashIndex(large);
        deadlines = new FieldDeadlines(head, nowMs);
    }

    public long size() {
        return small.size() + large.size() - deadlines.expiredCount();
    }

    public boolean isSmall() {
        return large.size() == 0;
    }

    public byte @Nullable [] get(byte[] field) {
        return get(field, EntryReader.VALUE);
    }

    /** Returns the length of a field's value without copying it; null if there is no such field. */
    public @Nullable Integer length(byte[] field) {
        return get(field, (page, keyFrom, keyTo, valueFrom, valueTo) -> valueTo - valueFrom);
    }

    private <T> @Nullable T get(byte[] field, EntryReader<T> reader) {
        if (deadlines.hasExpired(field)) {
            return null;
        }
        if (!isSmall()) {
            return index.get(field, reader);
        }
        int rank = small.findInRoot(0, field);
        return rank < 0 ? null : small.at(rank, reader);
    }

    public boolean contains(byte[] field) {
        return length(field) != null;
    }

    /** For sets: returns {@link #contains} for one pass over the members of another set, which may skip some. */
    public Predicate<byte[]> containsMembersOf(HashValue other) {
        return isSmall() || other.isSmall() || size() > ENTRIES_PER_SEARCH * other.size()
                ? this::contains
                : index.containsInOrder();
    }

    /** Sets a field, and removes its deadline. Returns whether the field is new. */
    public boolean put(byte[] field, byte[] value) {
        boolean hadExpired = deadlines.isPast(deadlines.remove(field));
        return store(field, value) || hadExpired;
    }

    /** Sets a field, which keeps its deadline unless it has expired. */
    public void update(byte[] field, byte[] value) {
        if (deadlines.hasExpired(field)) {
            deadlines.remove(field);
        }
        store(field, value);
    }

    private boolean store(byte[] field, byte[] value) {
        if (!isSmall()) {
            return index.put(field, value) == null;
        }
        int rank = small.findInRoot(0, field);
        if (rank < 0) {
            small.insertAt(small.size(), field, value);
        } else {
            small.setValueAt(rank, value);
        }
        indexIfLarge();
        return rank < 0;
    }

    private void indexIfLarge() {
        if (small.rootPages() >= SMALL_PAGES_MAX) {
            index.load(small.range(0, small.size(), false));
            small.removeRange(0, small.size());
        }
    }

    /** Adds a member to a set. Returns whether it is new; otherwise nothing is written. */
    public boolean add(byte[] member) {
        if (!isSmall()) {
            return index.update(member, old -> old == null ? Entry.empty() : null) == null;
        }
        boolean isNew = !contains(member);
        if (isNew) {
            addToSmall(member);
        }
        return isNew;
    }

    /** Adds distinct members that the set does not have. That is fastest in the order of another large set. */
    public void addAllNew(Iterable<Entry> members) {
        Iterator<Entry> rest = members.iterator();
        while (isSmall() && rest.hasNext()) {
            addToSmall(rest.next().key());
        }
        if (!isSmall()) {
            index.addAll(rest);
        }
    }

    private void addToSmall(byte[] member) {
        small.insertAt(small.size(), member, Entry.empty());
        indexIfLarge();
    }

    /** Returns whether the field existed. */
    public boolean remove(byte[] field) {
        if (deadlines.hasExpired(field)) {
            return false;
        }
        deadlines.remove(field);
        return removeStored(field);
    }

    private boolean removeStored(byte[] field) {
        if (!isSmall()) {
            return index.remove(field) != null;
        }
        int rank = small.findInRoot(0, field);
        if (rank >= 0) {
            small.removeRange(rank, rank + 1L);
        }
        return rank >= 0;
    }

    public boolean hasDeadlines() {
        return deadlines.count() > 0;
    }

    /** Whether a field with this deadline has expired. */
    public boolean isPast(long deadlineMs) {
        return deadlines.isPast(deadlineMs);
    }

    /** Returns when an existing field expires, or {@link Row#NEVER}. */
    public long deadline(byte[] field) {
        return deadlines.of(field);
    }

    /**
     * Changes the deadline of an existing field. Returns false if it is in the past, which removes the field.
     *
     * @param deadlineMs {@link Row#NEVER} for none
     */
    public boolean setDeadline(byte[] field, long deadlineMs) {
        if (deadlines.isPast(deadlineMs)) {
            remove(field);
            return false;
        }
        if (deadlineMs == Row.NEVER) {
            deadlines.remove(field);
        } else {
            deadlines.set(field, deadlineMs);
        }
        return true;
    }

    /** Removes up to this many expired fields. Returns whether there were any. */
    public boolean removeExpired(long countMax) {
        if (deadlines.expiredCount() == 0) {
            return false;
        }
        List<byte[]> fields = new ArrayList<>();
        for (byte[] field : deadlines.expired(countMax)) {
            head.reserve(field.length);
            fields.add(field);
        }
        for (byte[] field : fields) {
            deadlines.remove(field);
            removeStored(field);
        }
        return true;
    }

    /** Returns null if no field has a deadline. */
    public @Nullable FieldExpiry fieldExpiry() {
        return deadlines.summary(small.size() + large.size());
    }

    /** The deadlines must not change between two calls. */
    public Entry at(long rank) {
        long stored = deadlines.expiredCount() == 0 ? rank : rank + expiredBefore(rank);
        return isSmall() ? small.at(stored) : large.at(stored, HashIndex::withoutHash);
    }

    /** Returns how many expired fields precede the visible field of this rank. */
    private int expiredBefore(long rank) {
        long[] expired = expiredRanks();
        int low = 0;
        int high = expired.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (expired[middle] - middle <= rank) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long[] expiredRanks() {
        if (expiredRanks == null) {
            head.reserve(Long.BYTES * deadlines.expiredCount());
            long[] ranks = new long[Math.toIntExact(deadlines.expiredCount())];
            int count = 0;
            for (byte[] field : deadlines.expired(ranks.length)) {
                ranks[count++] = isSmall() ? small.findInRoot(0, field) : index.rank(field);
            }
            Arrays.sort(ranks);
            expiredRanks = ranks;
        }
        return expiredRanks;
    }

    public Iterable<Entry> entries() {
        Iterable<Entry> stored = isSmall()
                ? small.range(0, small.size(), false)
                : large.range(0, large.size(), false, HashIndex::withoutHash);
        return deadlines.expiredCount() == 0
                ? stored
                : Iterables.filter(stored, entry -> !deadlines.hasExpired(entry.key()));
    }

    /** Like {@link #entries}, without copying the values. */
    public Iterable<byte[]> fields() {
        Iterable<byte[]> stored = isSmall()
                ? small.range(0, small.size(), false, EntryReader.KEY)
                : large.range(0, large.size(), false, HashIndex::keyWithoutHash);
        return deadlines.expiredCount() == 0
                ? stored
                : Iterables.filter(stored, field -> !deadlines.hasExpired(field));
    }

    /** Passes on the fields whose values or deadlines differ from an older version. Neither version may be small. */
    Steps changesSince(HashValue older, Predicate<PageId> isUnchanged, KeyDiff.Listener listener) {
        return index.changesSince(older.index, isUnchanged, listener)
                .then(() -> deadlines.changesSince(older.deadlines, isUnchanged, field -> {
                    byte[] value = index.get(field);
                    if (value != null && Arrays.equals(value, older.index.get(field))) {
                        listener.changed(field, value, value);
                    }
                }));
    }

    /** Passes on about {@code count} entries, or all of a small hash. Returns the next cursor; 0 at the end. */
    public long scan(long cursor, long count, Consumer<Entry> visitor) {
        if (isSmall()) {
            entries().forEach(visitor);
            return 0;
        }
        return index.scan(cursor, count, entry -> {
            if (!deadlines.hasExpired(entry.key())) {
                visitor.accept(entry);
            }
        });
    }
}
