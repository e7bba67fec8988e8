package io.ringkv.redis.tree;

import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

/**
 * The decoded form of a page's row. While that row is cached as the page's newest, its parent refers to it directly, so that a
 * search needs no lookups by id.
 */
public final class PageRef {
    private volatile @Nullable Page page;

    /** Only for the thread that uses the cache. */
    private boolean isCached;

    private PageRef() {}

    static PageRef of(Row row) {
        return row.decoded(PageRef.class, any -> new PageRef());
    }

    /** The cache must call {@link #invalidate} when it drops the row, and before the page changes. */
    public static PageRef ofCached(Row row) {
        PageRef ref = of(row);
        ref.isCached = true;
        return ref;
    }

    /** Also keeps parents from holding the page's memory. */
    public void invalidate() {
        isCached = false;
        page = null;
    }

    boolean isCached() {
        return isCached;
    }

    /** Returns null unless the page is still the newest. */
    @Nullable
    Page current() {
        return isCached ? page : null;
    }

    Page decode(Row row) {
        Page known = page;
        if (known == null) {
            known = Page.decode(
                    row.bytes(), row.valueOffset(), row.valueOffset() + row.valueBytes());
            page = known;
        }
        return known;
    }
}
