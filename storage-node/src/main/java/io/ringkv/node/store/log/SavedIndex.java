package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.IndexWalk;
import io.ringkv.node.store.log.index.KeyLeaf;
import io.ringkv.node.store.log.index.KeyListWalk;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.index.UnreadPages;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.StoreGuard;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Loads the pages of the saved index lazily after startup. The index knows all pages at once, and reads each at its
 * first use. The others are read incrementally. Until all are read, the live bytes of the segments are unknown.
 */
final class SavedIndex implements UnreadPages, IndexPartParser.Visitor {
    private static final int SIZE_BITS = 7;
    private static final int IS_LEAF = 1 << SIZE_BITS;
    private static final int AT_SHIFT = SIZE_BITS + 1;

    private final IndexFile file;
    private final PageMemory memory;
    private final Segments segments;
    private final LogState logState;
    private final StoreGuard guard;
    private final HashPage page;
    private final HashPage merged;
    private final KeyLeaf leaf;
    private final KeyRef key;
    private final byte[] keyBytes = new byte[HashPage.KEY_BYTES_MAX];

    /** For each page: its file offset, whether it is a leaf, and its size. */
    private long[] pageEntries = new long[1_024];

    private int[] checksums = new int[1_024];
    private int pages;

    private final IndexWalk walk;
    private final KeyListWalk leaves;
    private boolean isFullyLoaded;

    SavedIndex(
            IndexFile file,
            PageMemory memory,
            Segments segments,
            LogState logState,
            StoreGuard guard,
            long storeId) {
        this.file = file;
        this.memory = memory;
        this.segments = segments;
        this.logState = logState;
        this.guard = guard;
        this.page = new HashPage(memory);
        this.merged = new HashPage(memory);
        this.leaf = new KeyLeaf(memory);
        this.key = new KeyRef(storeId);
        this.walk = new IndexWalk(logState.index);
        this.leaves = new KeyListWalk(logState::keyList);
    }

    /** Registers all pages with the index, without reading them. */
    void restore() throws IOException {
        logState.index.restoreFrom(this);
        file.visit(this);
        logState.index.endRestoring();
    }

    @Override
    public void row(int slot, byte[] name, byte[] row) {
        logState.slotRows.put(slot, name, row);
    }

    @Override
    public void page(SavedPage saved) {
        int number = add(saved);
        if (saved.slot() < 0) {
            OrderedKeys list = logState.keyList(IndexFormat.databaseOf(saved.slot()));
            byte[] first = saved.first();
            if (first == null) {
                int memoryPage = read(number);
                list.addAll(leaf.at(memoryPage));
                memory.freePage(memoryPage, saved.size());
            } else {
                list.restore(first, number, this);
            }
        } else if (!logState.index.restore(
                saved.slot(), number, saved.depth(), saved.entries(), saved.spaces())) {
            merge(saved.slot(), number);
        }
    }

    private int add(SavedPage saved) {
        if (pages == pageEntries.length) {
            pageEntries = Arrays.copyOf(pageEntries, 2 * pages);
            checksums = Arrays.copyOf(checksums, 2 * pages);
        }
        int kind = saved.slot() < 0 ? IS_LEAF : 0;
        pageEntries[pages] = saved.at() << AT_SHIFT | kind | PageMemory.sizeCode(saved.size());
        checksums[pages] = saved.checksum();
        return pages++;
    }

    /**
     * Merges the entries of a page into its slot. The page was saved after the slot had been emptied and filled again.
     */
    private void merge(int slot, int number) {
        int memoryPage = read(number);
        merged.at(memoryPage);
        for (int i = merged.count() - 1; i >= 0; i--) {
            key.bytes = keyBytes;
            merged.key(i, slot, key);
            long location = merged.location(i);
            if (location != RowLocation.NONE) {
                long old = logState.index.put(key, location);
                if (old != RowLocation.NONE) {
                    segments.removeLive(old);
                }
            }
            if (merged.listed(i)) {
                logState.index.setListed(key, true);
            }
        }
        memory.freePage(memoryPage, merged.size());
    }

    @Override
    public int read(int number) {
        long location = pageEntries[number];
        int size = PageMemory.sizeOf((int) (location & IS_LEAF - 1));
        int memoryPage = memory.allocatePage(size);
        ByteBuffer read = memory.bytes(memoryPage, size);
        try {
            file.read(read, location >>> AT_SHIFT);
        } catch (IOException e) {
            throw guard.failed("read the index of the store", e);
        }
        CRC32C crc = new CRC32C();
        crc.update(read.flip());
        if ((int) crc.getValue() != checksums[number]) {
            throw guard.failed(file.damaged());
        }
        if ((location & IS_LEAF) == 0) {
            page.at(memoryPage);
            for (int i = page.count() - 1; i >= 0; i--) {
                if (page.location(i) != RowLocation.NONE) {
                    segments.addLive(page.location(i));
                }
            }
        }
        return memoryPage;
    }

    /**
     * Reads about this many bytes of unread pages.
     *
     * @return whether all are read
     */
    boolean readSome(long bytesMax) {
        for (long left = bytesMax; left > 0 && !isFullyLoaded; ) {
            HashPage next = walk.next();
            KeyLeaf nextLeaf = next == null ? leaves.next() : null;
            if (next != null) {
                left -= next.size();
            } else if (nextLeaf != null) {
                left -= nextLeaf.size();
            } else {
                isFullyLoaded = true;
                pageEntries = new long[0];
                checksums = new int[0];
                close();
            }
        }
        return isFullyLoaded;
    }

    void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw guard.failed("close the index of the store", e);
        }
    }
}
