package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

/** Walks through a tree in order. It reads a leaf only when one of its entries is needed. */
final class LeafCursor {
    private final PageBuffer buffer;
    private final long size;

    /** The path to the current entry, by level. The leaf is null until it is read. */
    private final @Nullable Page[] pages;

    private final int[] indexes;
    private long rank;

    LeafCursor(Tree tree) {
        buffer = tree.pages();
        size = tree.size();
        pages = new Page[tree.root().level() + 1];
        indexes = new int[pages.length];
        pages[pages.length - 1] = tree.root();
    }

    boolean isAtEnd() {
        return rank == size;
    }

    long rank() {
        return rank;
    }

    /** Returns the id of the leaf that begins here; null within a leaf, at the end, and for a root. */
    @Nullable
    PageId startOfLeaf() {
        return isAtEnd() || pages.length == 1 || indexes[0] > 0
                ? null
                : page(1).childId(indexes[1]);
    }

    private Page page(int level) {
        Page page = pages[level];
        if (page == null) {
            page = buffer.load(page(level + 1).childId(indexes[level + 1]));
            pages[level] = page;
        }
        return page;
    }

    Entry entry() {
        return page(0).read(indexes[0], EntryReader.COPY);
    }

    void skipEntry() {
        rank++;
        advance(0);
    }

    /** The cursor must be at the start of a leaf. */
    void skipLeaf() {
        buffer.spend(1);
        if (pages.length == 1) {
            rank = size;
            return;
        }
        rank += page(1).childCount(indexes[1]);
        pages[0] = null;
        advance(1);
    }

    private void advance(int level) {
        if (++indexes[level] == page(level).size() && !isAtEnd()) {
            pages[level] = null;
            indexes[level] = 0;
            advance(level + 1);
        }
    }
}
