package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.Predicate;

/** Pages by their ids, linked through the pages themselves. A hash map took a tenth of the time of a lookup in a tree. */
final class PageTable {
    private @Nullable Page[] buckets = new Page[8];
    private int size;

    @Nullable
    Page get(PageId id) {
        Page page = buckets[bucketOf(id)];
        while (page != null && !id.equals(page.id)) {
            page = page.next;
        }
        return page;
    }

    /** The page must have an id that no other page here has, and keep it until it is removed. */
    void add(Page page) {
        if (size == buckets.length) {
            rebuild(4 * size, any -> true);
        }
        int bucket = bucketOf(Objects.requireNonNull(page.id));
        page.next = buckets[bucket];
        buckets[bucket] = page;
        size++;
    }

    void remove(PageId id) {
        Page previous = null;
        for (Page page = buckets[bucketOf(id)]; page != null; previous = page, page = page.next) {
            if (id.equals(page.id)) {
                if (previous == null) {
                    buckets[bucketOf(id)] = page.next;
                } else {
                    previous.next = page.next;
                }
                size--;
                return;
            }
        }
    }

    void retain(Predicate<Page> condition) {
        if (size > 0) {
            rebuild(buckets.length, condition);
        }
    }

    private void rebuild(int capacity, Predicate<Page> condition) {
        @Nullable Page[] old = buckets;
        buckets = new Page[capacity];
        size = 0;
        for (Page first : old) {
            for (Page page = first; page != null; ) {
                Page next = page.next;
                page.next = null;
                if (condition.test(page)) {
                    add(page);
                }
                page = next;
            }
        }
    }

    private int bucketOf(PageId id) {
        return id.hashCode() * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(buckets.length - 1);
    }
}
