package io.ringkv.node.core.storage.rows;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.record.Bytes;

import java.util.function.ObjLongConsumer;

/** A queue of numbered rows with changes that the store has not applied. It is read only at startup, and without a scan. */
public final class DeltaRows {
    /** The rows are spread over a few slots, because a store keeps the keys of a large slot sorted. */
    private static final int SLOTS = 64;

    /** The key of a row with the range of the numbers. */
    private static final byte[] RANGE_KEY = {};

    private final int firstSlot;
    private long oldest;
    private long next;

    private DeltaRows(int firstSlot) {
        this.firstSlot = firstSlot;
    }

    static DeltaRows ofPages() {
        return new DeltaRows(0);
    }

    public static DeltaRows ofSlotStates() {
        return new DeltaRows(SLOTS);
    }

    public void loadRange(KeyValueStore store) {
        byte[] range = store.get(RowSpace.DELTA, firstSlot, RANGE_KEY);
        if (range != null) {
            oldest = Bytes.getLong(range, 0);
            next = Bytes.getLong(range, Long.BYTES);
        }
    }

    /** Passes on the stored rows with their numbers, the oldest first. Throws a StoreException if one is missing. */
    public void load(KeyValueStore store, ObjLongConsumer<byte[]> action) {
        loadRange(store);
        for (long number = oldest; number < next; number++) {
            byte[] row = store.get(RowSpace.DELTA, slotOf(number), keyOf(number));
            if (row == null) {
                throw new StoreException(
                        StoreException.Kind.CORRUPT,
                        "the store has lost a row of its delta log",
                        null);
            }
            action.accept(row, number);
        }
    }

    public long nextNumber() {
        return next;
    }

    public long size() {
        return next - oldest;
    }

    public void add(StoreBatch batch, byte[] row) {
        batch.put(RowSpace.DELTA, slotOf(next), keyOf(next), row);
        next++;
        saveRange(batch);
    }

    public void dropOldest(StoreBatch batch, long count) {
        for (long end = oldest + count; oldest < end; oldest++) {
            batch.delete(RowSpace.DELTA, slotOf(oldest), keyOf(oldest));
        }
        saveRange(batch);
    }

    private void saveRange(StoreBatch batch) {
        byte[] range = new byte[2 * Long.BYTES];
        Bytes.putLong(range, 0, oldest);
        Bytes.putLong(range, Long.BYTES, next);
        batch.put(RowSpace.DELTA, firstSlot, RANGE_KEY, range);
    }

    private int slotOf(long number) {
        return firstSlot + (int) (number % SLOTS);
    }

    private static byte[] keyOf(long number) {
        byte[] key = new byte[Long.BYTES];
        Bytes.putLong(key, 0, number);
        return key;
    }
}
