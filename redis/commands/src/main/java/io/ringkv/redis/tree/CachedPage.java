package io.ringkv.redis.tree;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.RowDelta;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/**
 * The newest version of a stored page, decoded. Its parent refers to it directly, so that a search needs no lookups by id. A
 * commit overwrites its arrays, because the garbage collector would have to copy new ones. So it is for one thread, and its
 * copies are valid only until the next commit.
 */
public class CachedPage {
    /** Null once the cache has dropped the page, so that its parent does not keep its memory. */
    private @Nullable Page page;

    public CachedPage(Row row) {
        page = Page.decode(row);
        page.origin = this;
    }

    /** Returns the page from which an operation has made this row; null if that is not cached. */
    public static @Nullable CachedPage replacedBy(Row row) {
        Page written = row.isPage() ? row.decodedIfKnown(Page.class) : null;
        return written == null ? null : written.cachedOriginal();
    }

    @Nullable
    Page current() {
        return page;
    }

    private Page page() {
        return Objects.requireNonNull(page);
    }

    /** Returns a page that the caller may change. */
    public Page copy() {
        return new Page(page());
    }

    /** Returns a copy of the page's row. */
    public Row row() {
        return Row.of(Arrays.copyOf(page().bytes(), page().rowLength()));
    }

    /** See {@link Row#withoutValue}. */
    public Row rowWithoutValue() {
        return Row.copyWithoutValue(page().bytes(), 0, page().rowLength());
    }

    /** See {@link RowDelta#between}. */
    public byte @Nullable [] deltaTo(Row row) {
        return RowDelta.between(page().bytes(), page().rowLength(), row.bytes());
    }

    /** Takes over the next version of the page. */
    public void update(Row row) {
        page().overwriteWith(row.decoded(Page.class, Page::decode));
    }

    public void drop() {
        page = null;
    }

    /** Returns the size of the page's arrays. */
    public long memoryBytes() {
        return page().memoryBytes();
    }
}
