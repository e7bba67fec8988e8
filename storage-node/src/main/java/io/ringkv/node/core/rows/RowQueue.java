package io.ringkv.node.core.rows;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.record.Bytes;

import java.util.function.Consumer;

/** A queue of numbered rows in {@code RowSpace.QUEUE}. It is read only at startup, and without a scan. */
public final class RowQueue {
    /** The rows are spread over a few slots, because a store keeps the keys of a large slot sorted. */
    private static final int SLOTS = 64;

    private final byte[] name;
    private long oldest;
    private long next;

    /** @param name starts the keys of the rows. It is also the key of a row with the range of their numbers. */
    public RowQueue(char name) {
        this.name = new byte[] {(byte) name};
    }

    /**
     * Passes on the stored rows, the oldest first. Meanwhile, {@link #next} is the number of the current one. Throws a
     * StoreException if one is missing.
     */
    public void load(KeyValueStore store, Consumer<byte[]> action) {
        byte[] range = store.get(RowSpace.QUEUE, 0, name);
        if (range == null) {
            return;
        }
        oldest = Bytes.getLong(range, 0);
        for (next = oldest; next < Bytes.getLong(range, Long.BYTES); next++) {
            byte[] row = store.get(RowSpace.QUEUE, slotOf(next), keyOf(next));
            if (row == null) {
                throw new StoreException(
                        StoreException.Kind.CORRUPT,
                        "the store has lost a row with recent changes",
                        null);
            }
            action.accept(row);
        }
    }

    public long oldest() {
        return oldest;
    }

    /** Returns the number of the row that is added next. */
    public long next() {
        return next;
    }

    public void add(StoreBatch batch, byte[] row) {
        batch.put(RowSpace.QUEUE, slotOf(next), keyOf(next), row);
        next++;
        saveRange(batch);
    }

    public void dropOldest(StoreBatch batch, long count) {
        for (long end = oldest + count; oldest < end; oldest++) {
            batch.delete(RowSpace.QUEUE, slotOf(oldest), keyOf(oldest));
        }
        saveRange(batch);
    }

    private void saveRange(StoreBatch batch) {
        byte[] range = new byte[2 * Long.BYTES];
        Bytes.putLong(range, 0, oldest);
        Bytes.putLong(range, Long.BYTES, next);
        batch.put(RowSpace.QUEUE, 0, name, range);
    }

    private static int slotOf(long number) {
        return (int) (number % SLOTS);
    }

    private byte[] keyOf(long number) {
        byte[] key = new byte[1 + Long.BYTES];
        key[0] = name[0];
        Bytes.putLong(key, 1, number);
        return key;
    }
}
