package io.ringkv.redis.tree;

import io.ringkv.protocol.Formats;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Reads the pages of one slot. */
@FunctionalInterface
public interface PageReader {
    int PAGE_BYTES = 1 << 10;

    /** Returns a copy of the page, which the caller may change; null if there is no such page. */
    @Nullable
    Page read(PageId id);

    /** Whether the stored pages come from one {@linkplain CachedPage cache}, and no other thread uses that cache meanwhile. */
    default boolean readsCache() {
        return false;
    }

    /** Whether an earlier command of the operation has written any page. */
    default boolean hasWritten() {
        return false;
    }

    /** Whether an earlier command of the operation has written this page, so that the cache has an older version. */
    default boolean hasWritten(PageId id) {
        return false;
    }

    /** Whether {@link #readAhead} is cheaper than single reads. */
    default boolean readsAhead() {
        return false;
    }

    /**
     * Reads the first of these pages, and as many of the following ones as is cheap. Stops before a missing page.
     */
    default List<Page> readAhead(List<PageId> ids) {
        Page first = read(ids.get(0));
        return first == null ? List.of() : List.of(first);
    }

    /**
     * Accounts for work, in steps of about 0.1 microseconds. Throws an unchecked exception if the operation has to
     * stop.
     */
    default void spend(long steps) {}

    /** Returns the size above which a page is split. */
    default int pageBytes() {
        return PAGE_BYTES;
    }

    /** Returns the format that the cluster has enabled. */
    default int format() {
        return Formats.CURRENT;
    }
}
