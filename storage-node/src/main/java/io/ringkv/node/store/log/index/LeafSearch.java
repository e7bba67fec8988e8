package io.ringkv.node.store.log.index;

import io.ringkv.node.store.log.index.LeafDirectory.Leaf;

/**
 * A binary search in a {@link KeyLeaf}, which can be run step by step. A step compares {@linkplain PageKeys#head(byte[], int) heads},
 * without a branch unless they are equal. So the CPU can run the steps of different searches at the same time.
 */
final class LeafSearch {
    private final KeyLeaf page;
    private byte[] key = {};
    private int prefixBytes;
    private long head;

    /** The last key of the leaf that is not above the wanted one, if any, is among the {@link #size} keys from here on. */
    private int base;

    private int size;
    private int middleEntry;

    LeafSearch(PageMemory memory) {
        this.page = new KeyLeaf(memory);
    }

    /** Runs a whole search, and returns its {@link #result}. */
    int find(Leaf leaf, byte[] wanted) {
        start(leaf, wanted);
        while (!isDone()) {
            findMiddle();
            narrow();
        }
        return result();
    }

    /** @param leaf has the key in its range */
    void start(Leaf leaf, byte[] wanted) {
        key = wanted;
        prefixBytes = leaf.prefixBytes;
        head = PageKeys.head(wanted, prefixBytes);
        base = 0;
        size = page.at(leaf.page).count();
    }

    boolean isDone() {
        return size <= 1;
    }

    /** The first half of a step. */
    void findMiddle() {
        middleEntry = page.entry(base + (size >>> 1));
    }

    /** The result is meaningless. */
    int prefetchMiddle() {
        return page.prefetch(middleEntry);
    }

    void narrow() {
        int half = size >>> 1;
        long difference = page.head(middleEntry, prefixBytes) - head;
        if (difference == 0) {
            difference = page.compare(middleEntry, key) - 1L;
        }
        base += half & (int) (difference >> 63);
        size -= half;
    }

    /** Returns the key's number. If the leaf lacks the key, returns {@code -1 - n}, where n is the number it would get. */
    int result() {
        int order = size == 0 ? 1 : page.compare(page.entry(base), key);
        return order == 0 ? base : order < 0 ? -2 - base : -1 - base;
    }
}
