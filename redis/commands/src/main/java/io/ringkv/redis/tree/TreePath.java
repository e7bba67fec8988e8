package io.ringkv.redis.tree;

import java.util.ArrayList;
import java.util.List;

/** The pages from the root of a tree to a position in a leaf. Both arrays are indexed by level. */
final class TreePath {
    private static final int STEPS_PER_LEVEL = 2;

    final Page[] pages;
    final int[] indexes;

    private TreePath(PageBuffer buffer, Page root) {
        pages = new Page[root.level() + 1];
        indexes = new int[pages.length];
        pages[root.level()] = root;
        buffer.spend((long) STEPS_PER_LEVEL * pages.length);
    }

    /** Finds the first entry whose key is not smaller. The position may be the end of a leaf. */
    static TreePath toKey(PageBuffer buffer, Page root, byte[] key) {
        TreePath path = new TreePath(buffer, root);
        for (int level = root.level(); level >= 0; level--) {
            Page page = path.pages[level];
            path.indexes[level] = page.search(key);
            if (level > 0) {
                path.pages[level - 1] = buffer.read(page, path.indexes[level]);
            }
        }
        return path;
    }

    /**
     * Finds a position, which may be the end of the tree.
     *
     * @param size the number of elements below the root
     * @param ahead how many elements will be read from there on; negative if backwards
     */
    static TreePath toRank(PageBuffer buffer, Page root, long size, long rank, long ahead) {
        TreePath path = new TreePath(buffer, root);
        long rest = rank;
        long total = size;
        for (int level = root.level(); level > 0; level--) {
            Page page = path.pages[level];
            // Queues and logs change at their ends, so the search starts at the nearer one.
            int index = rest < total / 2 ? 0 : page.size() - 1;
            rest -= index == 0 ? 0 : total - page.childCount(index);
            while (rest < 0) {
                rest += page.childCount(--index);
            }
            while (index < page.size() - 1 && rest >= page.childCount(index)) {
                rest -= page.childCount(index++);
            }
            total = page.childCount(index);
            path.descend(buffer, level, index, ahead);
        }
        path.indexes[0] = (int) rest;
        return path;
    }

    private void descend(PageBuffer buffer, int level, int index, long ahead) {
        Page page = pages[level];
        indexes[level] = index;
        if (level == 1 && Math.abs(ahead) > page.childCount(index) && buffer.readsAhead()) {
            loadAhead(buffer, page, index, ahead);
        }
        pages[level - 1] = buffer.read(page, index);
    }

    /**
     * Moves to the nearest entry of the next leaf. Returns false if that has another parent.
     *
     * @param ahead as for {@link #toRank}
     */
    boolean tryNextLeaf(PageBuffer buffer, long ahead) {
        int next = indexes[1] + Long.signum(ahead);
        if (next < 0 || next == pages[1].size()) {
            return false;
        }
        descend(buffer, 1, next, ahead);
        indexes[0] = ahead > 0 ? 0 : leaf().size() - 1;
        return true;
    }

    private static void loadAhead(PageBuffer buffer, Page parent, int first, long ahead) {
        List<PageId> ids = new ArrayList<>();
        long rest = Math.abs(ahead);
        for (int i = first; i >= 0 && i < parent.size() && rest > 0; i += Long.signum(ahead)) {
            PageId id = parent.childId(i);
            if (buffer.loaded(id) != null) {
                break;
            }
            ids.add(id);
            rest -= parent.childCount(i);
        }
        if (ids.size() > 1) {
            buffer.loadAhead(ids);
        }
    }

    /** Replaces the pages that other operations share by the buffer's copies. Call it before any of them is changed. */
    TreePath writable(PageBuffer buffer) {
        for (int level = pages.length - 2; level >= 0; level--) {
            if (pages[level].id == null) {
                pages[level] =
                        buffer.copyOf(pages[level + 1].childId(indexes[level + 1]), pages[level]);
            }
        }
        return this;
    }

    Page leaf() {
        return pages[0];
    }

    int index() {
        return indexes[0];
    }

    boolean isAt(byte[] key) {
        return index() < leaf().size() && leaf().hasKey(index(), key);
    }

    long rank() {
        long rank = 0;
        for (int level = 0; level < pages.length; level++) {
            rank += pages[level].countBefore(indexes[level]);
        }
        return rank;
    }

    /** Returns -1 if the path leads to the tree's first entry, 1 if to its last, and otherwise 0. */
    int edge() {
        boolean isFirst = true;
        boolean isLast = true;
        for (int level = 0; level < pages.length; level++) {
            isFirst &= indexes[level] == 0;
            isLast &= indexes[level] == pages[level].size() - 1;
        }
        return isLast ? 1 : isFirst ? -1 : 0;
    }
}
