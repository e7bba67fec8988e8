package io.ringkv.node.port;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

/**
 * A node's rows on one disk. One thread writes; another thread may sync. Every error is a {@link StoreException}, never
 * an absent row. Slots are below {@link Slots#ALL}; keys and rows may be empty. Neither side modifies an array after passing it.
 * Opening a store makes its whole content durable. Otherwise a process could count writes that a killed process had
 * left unsynced in the machine's memory.
 */
public interface KeyValueStore extends AutoCloseable {

    /** Returns the row, or null if there is none. */
    byte @Nullable [] get(RowSpace space, int slot, byte[] key);

    StoreBatch newBatch();

    /**
     * Writes the whole batch or nothing, in its order. When the call returns, the batch survives a crash of the
     * process, because the operating system has it. It survives a power cut after {@link #sync}. After a failed write
     * or sync the content of the disk is unknown, so every later call fails too, with the first cause.
     */
    void write(StoreBatch batch);

    /** Puts all writes on the disk that returned before this call. Another thread may call it. */
    void sync();

    /**
     * Returns the present rows of a slot in unsigned byte order, strictly after a key (null: from the first). The
     * cursor does not see later writes.
     */
    RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey);

    /** Returns every row of one space, slot by slot. */
    RowCursor scanAll(RowSpace space);

    /**
     * Keeps the present rows of these slots in {@code RowSpace.DATA}, for a reader that takes its time. This takes a
     * fraction of a millisecond, whatever the store holds. Until the cursor is closed, the store keeps old rows as well.
     */
    FrozenRows freeze(SlotSet slots);

    /**
     * Returns the listed keys of all slots of a database in one order, that of unsigned bytes. The cursor is valid until
     * the next write.
     *
     * @param from the first key; if backwards, the key after the first one. Null begins at the end of all keys
     */
    KeyCursor listed(int database, byte @Nullable [] from, boolean backwards);

    /** Returns an approximate size. */
    long bytesOnDisk();

    /**
     * Returns the room for further values. It is unlimited for a store on a disk, whose free space is watched instead.
     */
    default long bytesLeft() {
        return Long.MAX_VALUE;
    }

    /** Returns how long slow writes have held up their caller, for operators. Another thread may call it. */
    default long stalledNanos() {
        return 0;
    }

    /** Whether each batch should have the states of the slots that it changes, because a small row costs little here. */
    default boolean keepsSlotStates() {
        return false;
    }

    /**
     * Does a little of the work that frees disk space and keeps the next start short. Call it regularly: most of that work
     * comes with writes, and is not finished when these end.
     *
     * @param diskIsFull whether space is worth more work than usual
     */
    default void tidy(boolean diskIsFull) {
        // Other stores do this on threads of their own.
    }

    /** Closes the store without a sync. Open cursors end with it. */
    @Override
    void close();
}
