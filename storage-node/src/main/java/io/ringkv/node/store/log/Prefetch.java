package io.ringkv.node.store.log;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.Records;

/**
 * Loads the index entries of the next records into the CPU cache. Applied one by one, each record has two or three cache
 * misses. In these short loops no read depends on the previous one, so many misses overlap.
 */
final class Prefetch {
    private static final int RECORDS = 64;

    private final SlotIndex index;
    private final SlotRows slotRows;
    private final KeyRef key;
    private final int[] slots = new int[RECORDS];
    private final int[] keyLengths = new int[RECORDS];
    private final long[] hashes = new long[RECORDS];
    private final int[] pages = new int[RECORDS];
    private final int[] entries = new int[RECORDS];
    private final int[] slotsOfRows = new int[RECORDS];
    private long moves;

    /** Keeps the JIT compiler from eliminating the reads. */
    @SuppressWarnings("UnusedVariable")
    private int sink;

    Prefetch(SlotIndex index, SlotRows slotRows, long seed) {
        this.index = index;
        this.slotRows = slotRows;
        this.key = new KeyRef(seed);
    }

    /**
     * Prefetches for some of these records. Returns the offset of the first record that is not covered.
     *
     * @param withSlotRows whether the caller also uses the records of {@link SlotRows}
     */
    int from(byte[] data, int first, int end, boolean withSlotRows) {
        int keys = 0;
        int rows = 0;
        int record = first;
        for (int i = 0; i < RECORDS && record < end; i++) {
            if (Records.space(data, record) != SlotRows.SPACE) {
                slots[keys] = key.set(data, record).slot;
                keyLengths[keys] = key.length;
                hashes[keys++] = key.hash;
            } else if (withSlotRows) {
                slotsOfRows[rows++] = Records.slot(data, record);
            }
            record += Records.size(data, record);
        }
        int read = 0;
        for (int i = 0; i < rows; i++) {
            read += slotRows.prefetch(slotsOfRows[i]);
        }
        sink += read;
        load(keys);
        return record;
    }

    /** Returns the hash of the key with this number, among those that were prefetched last. */
    long hash(int number) {
        return hashes[number];
    }

    /** Like {@link SlotIndex#put}, for the key with this number. */
    long put(int number, KeyRef row, long location) {
        return index.put(
                row, location, pages[number], index.moves() == moves ? entries[number] : -1);
    }

    /** Prefetches for the data rows of the first keys. */
    void of(int[] slotOfKey, byte[][] keys, int count) {
        int covered = Math.min(count, RECORDS);
        for (int i = 0; i < covered; i++) {
            slots[i] = slotOfKey[i];
            keyLengths[i] = keys[i].length;
            hashes[i] = key.set(Records.number(RowSpace.DATA), slots[i], keys[i]).hash;
        }
        load(covered);
    }

    private void load(int keys) {
        moves = index.moves();
        for (int i = 0; i < keys; i++) {
            pages[i] = index.pageNumber(slots[i], hashes[i]);
        }
        int read = 0;
        for (int i = 0; i < keys; i++) {
            read += index.prefetchHeader(pages[i]);
        }
        for (int i = 0; i < keys; i++) {
            entries[i] = index.probableEntry(pages[i], hashes[i]);
        }
        for (int i = 0; i < keys; i++) {
            read += index.prefetchEntry(pages[i], entries[i], keyLengths[i]);
        }
        sink += read;
    }
}
