package io.ringkv.node.store.log.index;

import java.util.Arrays;

/**
 * Rebuilds a slot's directory from its saved pages, which arrive in hash order. The slot may have been emptied and
 * filled again during the save. Then some hash ranges have no page, and others have more than one.
 */
final class DirectoryRestorer {
    /** The hash space, in units of the smallest range that a page can cover. */
    private static final int HASH_UNITS = 1 << SlotIndex.DEPTH_MAX;

    private final PageMemory memory;
    private final HashPage page;
    private int[] directory = {};
    private int next = HASH_UNITS;

    DirectoryRestorer(PageMemory memory) {
        this.memory = memory;
        this.page = new HashPage(memory);
    }

    void begin() {
        directory = new int[1];
        next = 0;
    }

    /** Adds a page. Returns false if it does not cover the next hash range. */
    boolean add(int number, int depth) {
        if (next == HASH_UNITS || next % (HASH_UNITS >>> depth) != 0) {
            return false;
        }
        put(number, depth);
        return true;
    }

    private void put(int number, int depth) {
        while (directory.length < 1 << depth) {
            directory = SlotIndex.doubled(directory);
        }
        int unit = HASH_UNITS / directory.length;
        int end = next + (HASH_UNITS >>> depth);
        Arrays.fill(directory, next / unit, end / unit, number);
        next = end;
    }

    /** Returns the directory. Hashes without a page get an empty one. */
    int[] end() {
        int depth = Integer.numberOfTrailingZeros(directory.length);
        while (next < HASH_UNITS) {
            int number = memory.allocatePage(PageMemory.PAGE_BYTES_MIN);
            page.clear(number, PageMemory.PAGE_BYTES_MIN, depth);
            put(number, depth);
        }
        return directory;
    }
}
