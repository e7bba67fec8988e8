package io.ringkv.node.core;

import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

/** Reads a store from outside of its node. The store's own cursors return pages without their deltas. */
public final class StoredRows {
    private StoredRows() {}

    public static RowCursor scanAll(KeyValueStore store, RowSpace space) {
        return new Rows(store, 0).scanAll(space);
    }
}
