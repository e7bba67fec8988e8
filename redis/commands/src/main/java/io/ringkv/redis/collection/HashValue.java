package io.ringkv.redis.collection;

import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * A hash, or a set, whose members are fields with empty values. A small one keeps the order of insertion, as in Redis.
 * A larger one is a {@link HashIndex}. At most one of the two trees has entries.
 */
public final class HashValue {
    /** The size, in pages, at which the fields move to the index. */
    private static final int SMALL_PAGES_MAX = 4;

    private final Tree small;
    private final Tree large;
    private final HashIndex index;

    public HashValue(Head head) {
        small = head.tree(0).neverPaged();
        large = head.tree(1);
        index = new HashIndex(large);
    }

    public long size() {
        return small.size() + large.size();
    }

    public boolean isSmall() {
        return large.size() == 0;
    }

    public byte @Nullable [] get(byte[] field) {
        if (!isSmall()) {
            return index.get(field);
        }
        int rank = small.findInRoot(0, field);
        return rank < 0 ? null : small.at(rank).value();
    }

    public boolean contains(byte[] field) {
        return get(field) != null;
    }

    /** Returns whether the field is new. */
    public boolean put(byte[] field, byte[] value) {
        if (!isSmall()) {
            return index.put(field, value) == null;
        }
        int rank = small.findInRoot(0, field);
        if (rank < 0) {
            small.insertAt(small.size(), field, value);
        } else {
            small.setValueAt(rank, value);
        }
        if (small.rootPages() >= SMALL_PAGES_MAX) {
            small.range(0, small.size(), false)
                    .forEach(entry -> index.put(entry.key(), entry.value()));
            small.removeRange(0, small.size());
        }
        return rank < 0;
    }

    /** Adds a member to a set. Returns whether it is new; otherwise nothing is written. */
    public boolean add(byte[] member) {
        return !contains(member) && put(member, Entry.empty());
    }

    /** Returns whether the field existed. */
    public boolean remove(byte[] field) {
        if (!isSmall()) {
            return index.remove(field) != null;
        }
        int rank = small.findInRoot(0, field);
        if (rank >= 0) {
            small.removeRange(rank, rank + 1L);
        }
        return rank >= 0;
    }

    public Entry at(long rank) {
        return isSmall() ? small.at(rank) : HashIndex.withoutHash(large.at(rank));
    }

    public Iterable<Entry> entries() {
        return isSmall()
                ? small.range(0, small.size(), false)
                : Iterables.map(large.range(0, large.size(), false), HashIndex::withoutHash);
    }

    /** Passes on about {@code count} entries, or all of a small hash. Returns the next cursor; 0 at the end. */
    public long scan(long cursor, long count, Consumer<Entry> visitor) {
        if (!isSmall()) {
            return index.scan(cursor, count, visitor);
        }
        entries().forEach(visitor);
        return 0;
    }
}
