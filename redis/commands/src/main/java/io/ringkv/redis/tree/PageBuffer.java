package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;

/**
 * The pages that the commands of one keyspace have read and changed. No change reaches the store before
 * {@link #flush}, so discarding the buffer undoes them.
 */
public final class PageBuffer {
    private static final int CACHED_BYTES_MAX = 4 << 20;
    private static final int PAGE_OVERHEAD_BYTES = 400;
    private static final int STEPS_PER_READ = 20;
    private static final int STEPS_PER_WRITE = 12;

    /** A new page also enters the store's indexes, and is written whole. */
    private static final int STEPS_PER_NEW_PAGE = 40;

    private static final int BYTES_PER_STEP = 512;

    private final PageReader reader;
    private final @Nullable PageBuffer owner;
    private PageTable table = new PageTable();

    /** Includes those that were freed afterwards. */
    private final Queue<Page> changed = new ArrayDeque<>(2);

    private final List<PageId> freed = new ArrayList<>(0);
    private final List<PageId> freedSubtrees = new ArrayList<>(0);
    private long cachedBytes;
    private long reservedBytes;

    /** @param reader must be a {@link PageStore} if trees are changed */
    public PageBuffer(PageReader reader) {
        this(reader, null);
    }

    private PageBuffer(PageReader reader, @Nullable PageBuffer owner) {
        this.reader = reader;
        this.owner = owner;
    }

    /** Returns a buffer for pages that are never written. Their memory counts as this buffer's. */
    public PageBuffer temporary() {
        return new PageBuffer(reader, this);
    }

    private PageStore store() {
        return (PageStore) reader;
    }

    /** Returns the size above which a page is split. */
    public int pageBytes() {
        return reader.pageBytes();
    }

    /** See {@link PageReader#spend}. */
    public void spend(long steps) {
        reader.spend(steps);
    }

    /** Accounts for memory that is held until the command ends. */
    public void reserve(long bytes) {
        if (owner != null) {
            owner.reserve(bytes);
            return;
        }
        reservedBytes += bytes;
        store().requireMemory(reservedBytes);
    }

    @Nullable
    Page loaded(PageId id) {
        return table.get(id);
    }

    boolean readsAhead() {
        return reader.readsAhead();
    }

    Page load(PageId id) {
        Page page = loaded(id);
        if (page != null) {
            return page;
        }
        page = reader.read(id);
        if (page == null) {
            throw new DamagedCollectionException();
        }
        return reader.hasWritten(id) ? cache(id, page) : cacheStored(id, page);
    }

    /** Returns a child that the caller must not change, because other operations may share it. */
    Page read(Page parent, int index) {
        if (!reader.readsCache()) {
            return load(parent.childId(index));
        }
        Page child = parent.cachedChild(index);
        if (child == null) {
            child = load(parent.childId(index));
            parent.rememberChild(index, child);
        } else if (!changed.isEmpty() || reader.hasWritten()) {
            PageId id = parent.childId(index);
            Page own = reader.hasWritten(id) ? load(id) : loaded(id);
            return own == null ? child : own;
        }
        return child;
    }

    /** Returns the buffer's copy of a shared page that {@link #read} has returned. */
    Page copyOf(PageId id, Page shared) {
        Page own = loaded(id);
        return own == null ? cache(id, new Page(shared)) : own;
    }

    /** Loads pages that will be needed in this order. None of them may be loaded yet. */
    void loadAhead(List<PageId> ids) {
        List<Page> contents = reader.readAhead(ids);
        for (int i = 0; i < contents.size(); i++) {
            cacheStored(ids.get(i), contents.get(i));
        }
    }

    private Page cacheStored(PageId id, Page page) {
        spend(STEPS_PER_READ + page.length() / BYTES_PER_STEP);
        return cache(id, page);
    }

    private Page cache(PageId id, Page page) {
        if (cachedBytes > CACHED_BYTES_MAX) {
            table.retain(each -> each.isChanged);
            cachedBytes = 0;
        }

        page.id = id;
        table.add(page);
        cachedBytes += PAGE_OVERHEAD_BYTES + page.length();
        return page;
    }

    /** Marks a page as changed, and returns the id under which it will be written. */
    PageId markChanged(Page page) {
        PageId id = page.id;
        if (id != null && page.isChanged) {
            return id;
        }
        spend((id == null ? STEPS_PER_NEW_PAGE : STEPS_PER_WRITE) + page.length() / BYTES_PER_STEP);
        reserve(PAGE_OVERHEAD_BYTES + (id == null ? 0L : page.length()));
        if (id == null || !store().mayOverwrite(id)) {
            free(page);
            id = store().allocate();
            page.id = id;
        }
        // The table may have dropped this page since it was read, and have another copy by now.
        if (!page.equals(table.get(id))) {
            table.remove(id);
            table.add(page);
        }
        page.isChanged = true;
        changed.add(page);
        return id;
    }

    /** Frees a page, but not its children. */
    void free(Page page) {
        PageId id = page.id;
        if (id != null) {
            table.remove(id);
            page.isChanged = false;
            freed.add(id);
            page.id = null;
            page.origin = null;
        }
    }

    void freeSubtree(PageId id) {
        freedSubtrees.add(id);
    }

    /** Writes all changes to the store. */
    public void flush() {
        if (changed.isEmpty() && freed.isEmpty() && freedSubtrees.isEmpty()) {
            return;
        }
        changed.forEach(Page::prefetchForWrite);
        table = new PageTable();
        for (Page page = changed.poll(); page != null; page = changed.poll()) {
            if (page.isChanged) {
                page.isChanged = false;
                page.next = null;
                store().write(Objects.requireNonNull(page.id), page);
            }
        }
        freed.forEach(store()::free);
        freedSubtrees.forEach(store()::freeSubtree);
        freed.clear();
        freedSubtrees.clear();
    }
}
