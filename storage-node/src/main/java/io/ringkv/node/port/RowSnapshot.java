package io.ringkv.node.port;

/**
 * A snapshot of rows. It is read a few rows at a time, and shows none of the writes in between. Within a slot the rows
 * have no order.
 */
public interface RowSnapshot extends RowCursor {
    /**
     * Whether so many rows have changed since the snapshot that the store has discarded it. Then no row can be read any
     * more.
     */
    default boolean isInvalidated() {
        return false;
    }
}
