package io.ringkv.node.core.storage.rows;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.record.Bytes;

import java.util.function.Consumer;

/** The stored form of the delta log: a queue of numbered rows. It is read only at startup, and without a scan. */
final class DeltaRows {
    /** The rows are spread over a few slots, because a store keeps the keys of a large slot sorted. */
    private static final int SLOTS = 64;

    /** The key of a row with the range of the numbers. */
    private static final byte[] RANGE_KEY = {};

    private long oldest;
    private long next;

    /** Passes on the stored rows, the oldest first. Throws a StoreException if one is missing. */
    void load(KeyValueStore store, Consumer<byte[]> action) {
        byte[] range = store.get(RowSpace.DELTA, 0, RANGE_KEY);
        if (range == null) {
            return;
        }
        oldest = Bytes.getLong(range, 0);
        for (next = oldest; next < Bytes.getLong(range, Long.BYTES); next++) {
            byte[] row = store.get(RowSpace.DELTA, slotOf(next), keyOf(next));
            if (row == null) {
                throw new StoreException(
                        StoreException.Kind.CORRUPT,
                        "the store has lost a row of its delta log",
                        null);
            }
            action.accept(row);
        }
    }

    long size() {
        return next - oldest;
    }

    void add(StoreBatch batch, byte[] row) {
        batch.put(RowSpace.DELTA, slotOf(next), keyOf(next), row);
        next++;
        saveRange(batch);
    }

    void dropOldest(StoreBatch batch, long count) {
        for (long end = oldest + count; oldest < end; oldest++) {
            batch.delete(RowSpace.DELTA, slotOf(oldest), keyOf(oldest));
        }
        saveRange(batch);
    }

    private void saveRange(StoreBatch batch) {
        byte[] range = new byte[2 * Long.BYTES];
        Bytes.putLong(range, 0, oldest);
        Bytes.putLong(range, Long.BYTES, next);
        batch.put(RowSpace.DELTA, 0, RANGE_KEY, range);
    }

    private static int slotOf(long number) {
        return (int) (number % SLOTS);
    }

    private static byte[] keyOf(long number) {
        byte[] key = new byte[Long.BYTES];
        Bytes.putLong(key, 0, number);
        return key;
    }
}
