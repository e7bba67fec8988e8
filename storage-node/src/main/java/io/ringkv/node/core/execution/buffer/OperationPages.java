package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.tree.CachedPage;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageContent;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The pages that one operation writes, and the garbage that it leaves.
 *
 * <p>An operation on the event loop changes pages in place. One in the background uses copy-on-write, so its new pages
 * are invisible until the heads are written, and can be appended a few at a time. It may change as many existing pages in
 * place as fit into the entry of the heads.
 */
public final class OperationPages {
    private static final int PAGE_OVERHEAD_BYTES = 150;
    private static final int GARBAGE_ITEM_BYTES = 32;

    private final NewestRows rows;
    private final int slot;
    private final PageId base;
    private final boolean copiesOnWrite;

    /** With copy-on-write, the rows that may be replaced. {@link #overwritableBytes} bounds them. */
    private final Map<PageId, Row> read = new LinkedHashMap<>();

    private final Map<PageId, PageWrite> written = new LinkedHashMap<>();

    private final List<GarbageList.Item> garbage = new ArrayList<>();
    private long allocated;
    private long bytes;

    /** With copy-on-write, how many more bytes of pages may be changed in place once they are read. */
    private long overwritableBytes;

    /** With copy-on-write, the new size of the pages that were changed in place. */
    private long overwrittenBytes;

    OperationPages(NewestRows rows, SlotLogPosition position, boolean copiesOnWrite) {
        this.rows = rows;
        this.slot = position.slot();
        this.base = position.pageId();
        this.allocated = base.number();
        this.copiesOnWrite = copiesOnWrite;
    }

    void allowOverwriting(long bytesMax) {
        overwritableBytes = bytesMax;
    }

    /** Returns the part of {@link #bytes} that cannot be staged, because these pages were changed in place. */
    long overwrittenBytes() {
        return overwrittenBytes;
    }

    /** Returns the memory that the changes take. */
    public long bytes() {
        return bytes + (long) PAGE_OVERHEAD_BYTES * written.size() + garbageBytes();
    }

    long growth() {
        long growth = bytes;
        for (PageWrite write : written.values()) {
            Row before = write.before();
            // The row has no value any more, so its bytes are its header.
            growth -= before == null ? 0 : before.length() - before.bytes().length;
        }
        return growth;
    }

    /** Returns an upper bound for the size of the garbage lists. */
    public long garbageBytes() {
        return (long) GARBAGE_ITEM_BYTES * garbage.size();
    }

    /** Returns the number of garbage lists. */
    public int garbageLists() {
        return (garbage.size() + GarbageList.ITEMS_MAX - 1) / GarbageList.ITEMS_MAX;
    }

    /** Returns the number of pages that are written or deleted. */
    public int count() {
        return written.size();
    }

    boolean readsCache() {
        // A page can be changed in place only if it has passed through read().
        return overwritableBytes <= 0 && rows.readsCache();
    }

    boolean hasWritten(PageId id) {
        return !written.isEmpty() && written.containsKey(id);
    }

    @Nullable
    Page read(PageId id) {
        PageWrite own = written.get(id);
        if (own != null && own.content() != null) {
            return own.content().copy();
        }
        if (overwritableBytes <= 0) {
            return rows.readPage(key(id));
        }
        Row row = rows.find(key(id));
        if (row == null || !row.isPage()) {
            return null;
        }
        if (read.put(id, row.withoutValue()) == null) {
            overwritableBytes -= PAGE_OVERHEAD_BYTES + row.length();
        }
        return Page.of(row);
    }

    List<Page> readAhead(List<PageId> ids) {
        if (mayOverwrite(ids.get(0))) {
            Page first = read(ids.get(0));
            return first == null ? List.of() : List.of(first);
        }
        List<Key> keys =
                ids.stream().takeWhile(id -> !mayOverwrite(id)).map(this::key).toList();
        return rows.findFirst(keys).stream()
                .map(Page::of)
                .takeWhile(Objects::nonNull)
                .toList();
    }

    /** Returns the number of the last page id that was used. */
    public long allocated() {
        return allocated;
    }

    PageId allocate() {
        return base.withNumber(++allocated);
    }

    boolean mayOverwrite(PageId id) {
        return !copiesOnWrite || isOwn(id) || read.containsKey(id);
    }

    void write(PageId id, Page page) {
        // Only a time slice bounds the memory of decoded leaves. Their parents are few, and the
        // next command needs them again.
        put(id, copiesOnWrite && page.isLeaf() ? new PageContent.Encoded(page.encode()) : page);
    }

    /** @param content null to delete the page */
    void put(PageId id, @Nullable PageContent content) {
        Key key = key(id);
        PageWrite old = written.get(id);
        if (content == null && isOwn(id)) {
            written.remove(id);
        } else {
            written.put(
                    id,
                    new PageWrite(
                            key,
                            old == null ? replacedRow(id, key, content) : old.before(),
                            content));
        }
        int growth = lengthOf(content) - lengthOf(old == null ? null : old.content());
        bytes += growth;
        if (copiesOnWrite && !isOwn(id)) {
            overwrittenBytes += growth + (old == null ? PAGE_OVERHEAD_BYTES : 0);
        }
    }

    private @Nullable Row replacedRow(PageId id, Key key, @Nullable PageContent content) {
        if (copiesOnWrite || isOwn(id)) {
            return read.get(id);
        }
        // Otherwise an earlier transaction of the batch may have replaced the cached page.
        CachedPage cached =
                content instanceof Page page && rows.readsCache() ? page.cachedOriginal() : null;
        return cached == null ? rows.findWithoutValue(key) : cached.rowWithoutValue();
    }

    private static int lengthOf(@Nullable PageContent content) {
        return content == null ? 0 : content.length();
    }

    void free(PageId id) {
        if (mayOverwrite(id)) {
            put(id, null);
        } else {
            garbage.add(new GarbageList.Item(GarbageList.Kind.PAGE, id));
        }
    }

    void addGarbage(List<GarbageList.Item> items) {
        garbage.addAll(items);
    }

    /** Returns the item that frees all pages of this operation, should it fail after appending some of them. */
    public GarbageList.Item allPages() {
        return new GarbageList.Item(GarbageList.Kind.RANGE, base.withNumber(allocated));
    }

    /** Removes and returns page writes, until they have one of these sizes. */
    public List<PageWrite> take(int countMax, long bytesMax) {
        List<PageWrite> writes = new ArrayList<>(Math.min(countMax, written.size()));
        long taken = 0;
        Iterator<PageWrite> all = written.values().iterator();
        while (all.hasNext() && writes.size() < countMax && taken < bytesMax) {
            PageWrite write = all.next();
            writes.add(write);
            taken += write.bytes();
            all.remove();
        }
        return writes;
    }

    /** Removes and returns all remaining writes, with the garbage lists. */
    public List<PageWrite> takeAll() {
        List<PageWrite> writes = take(Integer.MAX_VALUE, Long.MAX_VALUE);
        if (!garbage.isEmpty()) {
            writes.addAll(takeGarbageLists());
        }
        return writes;
    }

    /** Removes and returns the changes of existing pages. */
    List<PageWrite> takeOverwritten() {
        List<PageWrite> writes = new ArrayList<>();
        for (PageId id : read.keySet()) {
            PageWrite write = written.remove(id);
            if (write != null) {
                writes.add(write);
            }
        }
        return writes;
    }

    List<PageWrite> takeGarbageLists() {
        List<PageWrite> lists = new ArrayList<>();
        for (int from = 0; from < garbage.size(); from += GarbageList.ITEMS_MAX) {
            int to = Math.min(garbage.size(), from + GarbageList.ITEMS_MAX);
            lists.add(PageWrite.ofGarbage(slot, allocate(), garbage.subList(from, to)));
        }
        garbage.clear();
        return lists;
    }

    private boolean isOwn(PageId id) {
        return id.sequence() == base.sequence()
                && id.term() == base.term()
                && id.number() > base.number();
    }

    private Key key(PageId id) {
        return new Key(slot, id.rowKey(slot));
    }
}
