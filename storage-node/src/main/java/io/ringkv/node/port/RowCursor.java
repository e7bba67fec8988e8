package io.ringkv.node.port;

/** Rows in the order of their slots and keys. */
public interface RowCursor extends KeyCursor {

    /** Returns the current row; allowed only after {@link #next} returned true. */
    byte[] row();
}
