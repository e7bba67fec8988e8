package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A B+tree whose inner pages count the elements below them, so that access by key and by rank both take O(log n). The
 * root is stored in the collection's head; a small tree has no other page. A tree is either ordered by key, or
 * is used by rank alone.
 */
public final class Tree {
    private static final int BYTES_PER_STEP = 512;
    private static final int STEPS_PER_LEVEL = 2;
    private static final int SAMPLES_MAX = 5;
    private static final int ENTRY_BYTES = 8;
    private static final int BULK_ENTRIES_MIN = 64;

    /** For a leaf that has not grown. Splitting it would take space, and a full store must still take removals. */
    private static final int NO_SPLIT = Integer.MAX_VALUE;

    /** See {@link Tree#update}. It must not use the same tree. */
    @FunctionalInterface
    public interface Update {
        byte @Nullable [] apply(byte @Nullable [] old);
    }

    private final PageBuffer pages;
    private Page root;
    private long size;
    private int rootLeafPages = 1;
    private boolean isChanged;

    Tree(PageBuffer pages, Page root) {
        this.pages = pages;
        this.root = root;
        this.size = root.count();
    }

    /** Keeps the whole tree in its root, however large it gets. The caller must bound its size. */
    public Tree neverPaged() {
        return pagedAbove(Integer.MAX_VALUE);
    }

    /** Keeps the whole tree in its root, up to the size of this many pages. */
    public Tree pagedAbove(int count) {
        rootLeafPages = count;
        return this;
    }

    Page root() {
        return root;
    }

    PageBuffer pages() {
        return pages;
    }

    boolean isChanged() {
        return isChanged;
    }

    public long size() {
        return size;
    }

    public boolean isPaged() {
        return !root.isLeaf();
    }

    /** Returns the size of the root, in pages. */
    public int rootPages() {
        return root.length() / pages.pageBytes();
    }

    /** Estimates the stored bytes from a few evenly spaced leaves. */
    public long estimateBytes() {
        long samples = Math.min(size, SAMPLES_MAX);
        long bytes = 0;
        for (int i = 0; i < samples; i++) {
            Page leaf = find((2L * i + 1) * size / (2 * samples), 0).leaf();
            bytes += size * leaf.length() / leaf.size();
        }
        return samples == 0 ? 0 : bytes / samples;
    }

    public byte @Nullable [] get(byte[] key) {
        return get(key, EntryReader.VALUE);
    }

    public <T> @Nullable T get(byte[] key, EntryReader<T> reader) {
        pages.spend(STEPS_PER_LEVEL * (root.level() + 1L) + stepsOf(key));
        Page page = root;
        while (!page.isLeaf()) {
            page = pages.read(page, page.search(key));
        }
        int index = page.search(key);
        return index < page.size() && page.hasKey(index, key) ? read(page, index, reader) : null;
    }

    private TreePath find(byte[] key) {
        pages.spend(stepsOf(key));
        return TreePath.toKey(pages, root, key);
    }

    /** See {@link TreePath#toRank}. */
    private TreePath find(long rank, long ahead) {
        return TreePath.toRank(pages, root, size, rank, ahead);
    }

    /** A long key is copied, hashed, and compared several times. */
    private static long stepsOf(byte[] key) {
        return 4L * key.length / BYTES_PER_STEP;
    }

    private byte[] value(TreePath path) {
        byte[] value = path.leaf().value(path.index());
        pages.spend(value.length / BYTES_PER_STEP);
        return value;
    }

    /** Returns the number of smaller keys. */
    public long rank(byte[] key) {
        return find(key).rank();
    }

    /**
     * Searches a tree that is not paged for a key that consists of any prefix of this length and this text. Returns its
     * rank, or -1.
     */
    public int findInRoot(int prefixLength, byte[] text) {
        pages.spend(1 + root.size() / 32);
        return root.indexOfKey(prefixLength, text);
    }

    public Entry at(long rank) {
        return at(rank, EntryReader.COPY);
    }

    public <T> T at(long rank, EntryReader<T> reader) {
        TreePath path = find(rank, 0);
        return read(path.leaf(), path.index(), reader);
    }

    private <T> T read(Page leaf, int index, EntryReader<T> reader) {
        pages.spend(1 + leaf.entryBytes(index) / BYTES_PER_STEP);
        return leaf.read(index, reader);
    }

    /** Returns the elements with ranks from {@code from} to before {@code to}. The tree must not change meanwhile. */
    public Iterable<Entry> range(long from, long to, boolean backwards) {
        return range(from, to, backwards, EntryReader.COPY);
    }

    public <T> Iterable<T> range(long from, long to, boolean backwards, EntryReader<T> reader) {
        return () -> new Cursor<>(
                reader, backwards ? to - 1 : from, Math.max(0, to - from), backwards ? -1 : 1);
    }

    private final class Cursor<T> implements Iterator<T> {
        private final EntryReader<T> reader;
        private final int step;
        private long rank;
        private long remaining;
        private @Nullable TreePath path;
        private @Nullable Page leaf;
        private int index;

        Cursor(EntryReader<T> reader, long rank, long remaining, int step) {
            this.reader = reader;
            this.rank = rank;
            this.remaining = remaining;
            this.step = step;
        }

        @Override
        public boolean hasNext() {
            return remaining > 0;
        }

        @Override
        public T next() {
            if (remaining <= 0) {
                throw new NoSuchElementException();
            }
            Page page = leaf;
            if (page == null || index < 0 || index >= page.size()) {
                if (path == null || !path.tryNextLeaf(pages, step * remaining)) {
                    path = find(rank, step * remaining);
                }
                page = path.leaf();
                leaf = page;
                index = path.index();
                spendOn(page);
            }
            T entry = page.read(index, reader);
            index += step;
            rank += step;
            remaining--;
            return entry;
        }

        /** Accounts for all entries that may be read from this leaf. */
        private void spendOn(Page page) {
            int count = (int) Math.min(remaining, step > 0 ? page.size() - index : index + 1);
            int first = step > 0 ? index : index + 1 - count;
            pages.spend((long) count
                    + (page.lengthBefore(first + count) - page.lengthBefore(first))
                            / BYTES_PER_STEP);
        }
    }

    /** Returns the previous value, or null if the key is new. */
    public byte @Nullable [] put(byte[] key, byte[] value) {
        return update(key, old -> value);
    }

    /** Like {@link #put}, for a value that depends on the previous one. If the function returns null, nothing changes. */
    public byte @Nullable [] update(byte[] key, Update update) {
        TreePath path = find(key);
        byte[] old = path.isAt(key) ? value(path) : null;
        byte[] value = update.apply(old);
        if (value != null && old == null) {
            insert(path, key, value);
        } else if (value != null) {
            setValue(path, value);
        }
        return old;
    }

    /** Returns the removed value, or null if there is no such key. */
    public byte @Nullable [] remove(byte[] key) {
        TreePath path = find(key);
        if (!path.isAt(key)) {
            return null;
        }
        byte[] old = value(path);
        path.writable(pages).leaf().remove(path.index(), path.index() + 1);
        size--;
        rebalance(path, 0, 0, true, NO_SPLIT);
        return old;
    }

    /** Only for a tree that is not ordered by key. */
    public void insertAt(long rank, byte[] key, byte[] value) {
        insert(find(rank, 0), key, value);
    }

    /**
     * Inserts entries a leaf at a time. Either their keys ascend from the end of the tree on, or they all have one key that
     * belongs at this rank. Such duplicates keep their order, and are found by rank.
     */
    public void insertAll(long rank, List<Entry> entries) {
        int leafBytes = entries.size() < BULK_ENTRIES_MIN ? pages.pageBytes() : bulkLeafBytes();
        for (int done = 0; done < entries.size(); ) {
            TreePath path = placeOf(rank + done, entries.get(done).key()).writable(pages);
            int index = path.index();
            int length = path.leaf().length();
            do {
                Entry entry = entries.get(done++);
                path.leaf().insert(index++, entry.key(), entry.value());
                size++;
            } while (done < entries.size()
                    && path.leaf().length() <= (isPaged() ? leafBytes : rootBytesMax(root)));
            pages.reserve(
                    path.leaf().length() - length + (long) ENTRY_BYTES * (index - path.index()));
            path.indexes[0] = index - 1;
            rebalance(path, 0, path.edge(), false, leafBytes);
        }
    }

    /**
     * Creating and deleting a row costs more than its bytes, and most bulk writes are never changed. So they leave larger leaves,
     * each of which is split in four when it first grows.
     */
    private int bulkLeafBytes() {
        return pages.pageBytes() * 7 / 2;
    }

    /** Sorts entries with distinct keys, and fills an empty tree with them. */
    public void load(List<Entry> entries) {
        pages.spend((long) STEPS_PER_LEVEL * entries.size());
        entries.sort((a, b) -> Arrays.compareUnsigned(a.key(), b.key()));
        insertAll(0, entries);
    }

    /** Between two leaves, a duplicate must join one that has its key, or it could be on the wrong side of their separator. */
    private TreePath placeOf(long rank, byte[] key) {
        for (long neighbour = Math.max(0, rank - 1); neighbour <= rank; neighbour++) {
            TreePath path = find(neighbour, 0);
            if (path.isAt(key)) {
                path.indexes[0] += (int) (rank - neighbour);
                return path;
            }
        }
        return find(key);
    }

    public void setValueAt(long rank, byte[] value) {
        setValue(find(rank, 0), value);
    }

    private void insert(TreePath path, byte[] key, byte[] value) {
        pages.reserve((long) ENTRY_BYTES + key.length + value.length);
        path.writable(pages);
        if (needsOwnLeaf(path, Page.entryBytes(key, value))) {
            addLeaf(path, key);
        }
        path.leaf().insert(path.index(), key, value);
        size++;
        rebalance(path, 0, path.edge(), false, pages.pageBytes());
    }

    /** Whether a split would only take the new entry out again, and rewrite a leaf that may hold a long element. */
    private boolean needsOwnLeaf(TreePath path, int entryBytes) {
        Page leaf = path.leaf();
        return isPaged()
                && leaf.length() + entryBytes > pages.pageBytes()
                && (path.index() == 0 || path.index() == leaf.size())
                && (leaf.size() == 1 || path.rank() == 0 || path.rank() == size);
    }

    /** Moves a path from an end of its leaf to a new, empty leaf on that side. */
    private static void addLeaf(TreePath path, byte[] key) {
        Page leaf = path.leaf();
        Page parent = path.pages[1];
        int index = path.indexes[1];
        if (path.index() == 0) {
            parent.insert(index + 1, Page.separator(key, leaf.key(0)), parent.value(index));
        } else {
            parent.insert(index + 1, Page.separator(leaf.key(leaf.size() - 1), key), Page.EMPTY);
            path.indexes[1]++;
        }
        path.pages[0] = new Page(0);
        path.indexes[0] = 0;
    }

    private void setValue(TreePath path, byte[] value) {
        if (path.leaf().hasValue(path.index(), value)) {
            // The head is still written, because the command counts as a change for WATCH.
            isChanged = true;
            return;
        }
        pages.reserve(value.length);
        int length = path.leaf().length();
        path.writable(pages).leaf().setValue(path.index(), value);
        int growth = path.leaf().length() - length;
        rebalance(path, 0, 0, growth < 0, growth > 0 ? pages.pageBytes() : NO_SPLIT);
    }

    /** Removes the ranks from {@code from} to before {@code to}. Whole subtrees are freed without being read. */
    public void removeRange(long from, long to) {
        long remaining = to - from;
        while (remaining > 0) {
            TreePath path = find(from, 0).writable(pages);
            int level = 0;
            // Climbs as long as the whole page is to be removed.
            while (level < root.level()
                    && path.indexes[level] == 0
                    && path.pages[level].count() <= remaining) {
                level++;
            }
            long removed = removeFrom(path, level, remaining);
            remaining -= removed;
            size -= removed;
            rebalance(path, level, 0, true, NO_SPLIT);
        }
    }

    /** Removes as many entries of one page as cover at most this number of elements. Returns their number. */
    private long removeFrom(TreePath path, int level, long elementsMax) {
        Page page = path.pages[level];
        int first = path.indexes[level];
        if (page.isLeaf()) {
            int count = (int) Math.min(elementsMax, page.size() - first);
            page.remove(first, first + count);
            return count;
        }
        long removed = 0;
        int end = first;
        while (end < page.size() && removed + page.childCount(end) <= elementsMax) {
            if (end == first && level == 1) {
                // This leaf has been read, so freeing it needs no garbage list.
                pages.free(path.leaf());
            } else {
                pages.freeSubtree(page.childId(end));
            }
            removed += page.childCount(end++);
        }
        page.remove(first, end);
        return removed;
    }

    /**
     * Restores the tree's invariants from a changed page upwards.
     *
     * @param edge the {@link TreePath#edge} of an insertion
     * @param leafBytes the size above which the leaf is split
     */
    private void rebalance(
            TreePath path, int changedLevel, int edge, boolean hasShrunk, int leafBytes) {
        isChanged = true;
        pages.spend(
                (long) STEPS_PER_LEVEL * path.pages.length + path.leaf().length() / BYTES_PER_STEP);
        for (int level = changedLevel; level < root.level(); level++) {
            Page page = path.pages[level];
            Page parent = path.pages[level + 1];
            int index = path.indexes[level + 1];
            if (page.size() == 0) {
                pages.free(page);
                parent.remove(index, index + 1);
            } else if (!(hasShrunk && merge(parent, index, page))
                    && !store(
                            parent,
                            index,
                            page,
                            edge,
                            level == 0 ? leafBytes : innerBytesMax(edge))) {
                return;
            }
        }
        rebalanceRoot(edge);
    }

    /** Scattered writes share more of their inner pages if those are large, whereas each write to a queue copies the same ones. */
    private int innerBytesMax(int edge) {
        return (edge == 0 ? 2 : 1) * pages.pageBytes();
    }

    /** Links a changed page into its parent, in pieces if it is too large. Returns whether the parent has changed. */
    private boolean store(Page parent, int index, Page page, int edge, int bytesMax) {
        int entriesMin = page.isLeaf() ? 1 : 2;
        if (page.length() <= bytesMax || page.size() < 2 * entriesMin) {
            return parent.link(index, pages.markChanged(page), page.count());
        }
        // Appending and prepending leave full pages behind.
        int cut = page.middle(entriesMin);
        if (edge > 0 && page.lengthBefore(page.size() - 1) <= bytesMax) {
            cut = page.size() - 1;
        } else if (edge < 0 && page.length() - page.lengthBefore(1) < bytesMax) {
            cut = 1;
        }
        parent.insert(index + 1, page.separatorBefore(cut), Page.EMPTY);
        store(parent, index + 1, page.splitAt(cut), 0, bytesMax);
        store(parent, index, page, 0, bytesMax);
        return true;
    }

    /** Merges a page that is less than a quarter full with a neighbour, if that leaves a quarter free. */
    private boolean merge(Page parent, int index, Page page) {
        if (page.length() >= pages.pageBytes() / 4 || parent.size() < 2) {
            return false;
        }
        int leftIndex = index == 0 ? 0 : index - 1;
        Page neighbour = pages.load(parent.childId(index == 0 ? 1 : leftIndex));
        if (page.length() + neighbour.length() > pages.pageBytes() * 3 / 4) {
            return false;
        }
        Page left = index == 0 ? page : neighbour;
        Page right = index == 0 ? neighbour : page;
        left.append(right, 0, parent.key(leftIndex + 1));
        pages.free(right);
        parent.remove(leftIndex + 1, leftIndex + 2);
        store(parent, leftIndex, left, 0, pages.pageBytes());
        return true;
    }

    private void rebalanceRoot(int edge) {
        if (root.size() == 0) {
            root = new Page(0);
        }
        while (root.length() > rootBytesMax(root) && (root.isLeaf() || root.size() > 1)) {
            Page child = root;
            root = new Page(child.level() + 1);
            root.insert(0, Page.EMPTY, Page.EMPTY);
            store(root, 0, child, edge, pages.pageBytes());
        }
        while (!root.isLeaf() && root.size() == 1) {
            Page child = pages.load(root.childId(0));
            if (child.length() > rootBytesMax(child) / 2) {
                return;
            }
            pages.free(child);
            root = child;
        }
    }

    /** An inner root is kept small, because every change rewrites it. */
    private long rootBytesMax(Page page) {
        return page.isLeaf() ? (long) rootLeafPages * pages.pageBytes() : pages.pageBytes() / 2;
    }

    /** Gives the tree its own copy of every page, and leaves the original pages as they are. */
    void copyPages(PageBuffer target) {
        isChanged = true;
        root = root.isLeaf() ? root : copyOf(root, target);
    }

    private Page copyOf(Page parent, PageBuffer target) {
        Page copy = new Page(parent.level());
        long count = parent.count();
        long rank = 0;
        Page last = null;
        for (int i = 0; i < parent.size(); rank += parent.childCount(i++)) {
            Page child = parent.level() == 1
                    ? TreePath.toRank(pages, parent, count, rank, Long.MAX_VALUE)
                            .leaf()
                    : copyOf(pages.load(parent.childId(i)), target);
            target.reserve(child.length());
            target.spend(child.length() / BYTES_PER_STEP);
            if (last != null
                    && child.isLeaf()
                    && last.length() + child.length() <= bulkLeafBytes()) {
                last.append(child, 0, Page.EMPTY);
            } else {
                last = new Page(child.encode());
                copy.insert(copy.size(), parent.key(i), Page.EMPTY);
            }
            copy.link(copy.size() - 1, target.markChanged(last), last.count());
        }
        return copy;
    }
}
