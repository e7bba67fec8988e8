package io.ringkv.node.port;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of rows. It is read a few rows at a time, and shows none of the writes in between. Within a slot the rows
 * have no order.
 */
public interface RowSnapshot extends RowCursor {
    /**
     * Returns the row that a key had at the time of the snapshot, or null. The cursor does not move.
     *
     * @param slot that of the current row, or a later one; earlier slots are no longer kept
     */
    byte @Nullable [] find(int slot, byte[] key);

    /** Makes {@link #next} leave out the slots before this one, which must be after that of the current row. */
    void skipTo(int slot);

    /**
     * Whether so many rows have changed since the snapshot that the store has discarded it. Then no row can be read any
     * more.
     */
    default boolean isInvalidated() {
        return false;
    }
}
