package io.ringkv.node.port;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A node's rows on one disk. One thread writes; another thread may sync. Every error is a {@link StoreException}, never
 * an absent row. Slots are below {@link Slots#ALL}; keys and rows may be empty. Neither side modifies an array after passing it.
 * Opening a store makes its whole content durable. Otherwise a process could count writes that a killed process had
 * left unsynced in the machine's memory.
 */
public interface KeyValueStore extends AutoCloseable {

    /** Returns the row, or null if there is none. */
    byte @Nullable [] get(RowSpace space, int slot, byte[] key);

    /** Announces reads of the first of these keys, so that a store can overlap their cache misses and disk reads. */
    default void prefetch(int[] slots, byte[][] keys, int count) {
        // It is only a hint.
    }

    StoreBatch newBatch();

    /**
     * Writes the batch atomically, in its order. When the call returns, the batch survives a crash of the process,
     * because the operating system has it. It survives a power cut after {@link #sync}. After a failed write or sync
     * the content of the disk is unknown, so every later call fails too, with the first cause.
     */
    void write(StoreBatch batch);

    /** Makes all writes durable that returned before this call. Another thread may call it. */
    void sync();

    /** Returns how many threads can usefully {@link #sync} at the same time. */
    default int concurrentSyncs() {
        return 1;
    }

    /**
     * Returns the current rows of a slot in unsigned byte order, strictly after a key (null: from the first). The
     * cursor does not see later writes.
     */
    RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey);

    /** Returns every row of one space, slot by slot. */
    RowCursor scanAll(RowSpace space);

    /**
     * Takes a snapshot of these slots' rows in {@code RowSpace.DATA}, for a slow reader. This takes a fraction of a
     * millisecond, whatever the store holds. Until the cursor is closed, the store keeps old rows as well.
     */
    RowSnapshot snapshot(SlotSet slots);

    /**
     * Returns the key list of a database: the keys added with {@link StoreBatch#addToKeyList}, across all its slots, in
     * unsigned byte order. The cursor is valid until the next write.
     *
     * @param from inclusive; exclusive if backwards. Null starts at the first key, or at the last one if backwards
     */
    KeyCursor scanKeyList(int database, byte @Nullable [] from, boolean backwards);

    /** Returns a random key of a database's key list; null if that is empty. The choice need not be uniform. */
    default byte @Nullable [] randomListedKey(int database, RandomGenerator random) {
        return KeyBisection.randomKey(
                (from, backwards) -> scanKeyList(database, from, backwards), random);
    }

    /**
     * Returns some keys of a slot, in an order that the store chooses. Successive samples reach all keys that are in the key list. They
     * may also have the keys of tombstones in database 0, but no internal ones. A sample is shorter than the count only at the end of the slot.
     *
     * @param keysInSlot how many keys of the slot are in the key list, on which the order may depend
     * @param after the key of an earlier sample after which to continue; null starts at the beginning
     */
    default List<byte[]> sampleKeys(int slot, long keysInSlot, byte @Nullable [] after, int count) {
        List<byte[]> keys = new ArrayList<>();
        if (Slots.databaseOf(slot) > 0) {
            // Tombstones would use up the database's share of the samples, and so spare its keys.
            byte[] first = after == null ? null : Arrays.copyOf(after, after.length + 1);
            try (KeyCursor listed = scanKeyList(Slots.databaseOf(slot), first, false)) {
                while (keys.size() < count && listed.next()) {
                    keys.add(listed.key());
                }
            }
            return keys;
        }
        byte[] from = after;
        do {
            try (RowCursor rows = scan(RowSpace.DATA, slot, from)) {
                from = null;
                while (from == null && keys.size() < count && rows.next()) {
                    byte[] key = rows.key();
                    if (PageKeys.isReserved(key)) {
                        from = PageKeys.skipFrom(key);
                    } else {
                        keys.add(key);
                    }
                }
            }
        } while (from != null);
        return keys;
    }

    /** Returns an approximate size. */
    long bytesOnDisk();

    /** Returns the memory of an index that has every key; 0 for a store without one. */
    default long indexBytes() {
        return 0;
    }

    /** Returns which part of the node's memory for keys is in use, from 0 to 1; 0 if that memory has no limit. */
    default double memoryUse() {
        return 0;
    }

    /**
     * Returns the space for further values. It is unlimited for a store on a disk, whose free space is monitored
     * instead.
     */
    default long bytesLeft() {
        return Long.MAX_VALUE;
    }

    /** Returns how long slow writes have blocked their caller, for metrics. Another thread may call it. */
    default long stalledNanos() {
        return 0;
    }

    /**
     * Whether each batch should include the states of the slots that it changes, because a small row is cheap in this
     * store.
     */
    default boolean writesSlotStatePerBatch() {
        return false;
    }

    /**
     * Does a small step of the maintenance that frees disk space and keeps the next startup short. Call it regularly:
     * writes drive most of that work, and it may be unfinished when they stop.
     *
     * @param diskIsFull whether freeing space is worth more work than usual
     */
    default void runMaintenance(boolean diskIsFull) {
        // Other stores do this on threads of their own.
    }

    /** Closes the store without a sync, and with it all open cursors. */
    @Override
    void close();
}
