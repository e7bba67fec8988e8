package io.ringkv.node.core;

import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import java.util.HexFormat;

/** Reads a store from outside of its node. The store's own cursors return pages without their deltas. */
public final class StoredRows {
    private StoredRows() {}

    public static RowCursor scanAll(KeyValueStore store, RowSpace space) {
        return new Rows(store, 0).scanAll(space);
    }

    /** Describes an entry of {@link RowSpace#TOMBSTONE}. During an upgrade, replicas may store the same one in different forms. */
    public static String describeTombstone(RowCursor indexed) {
        return TombstoneIndex.version(indexed) + " "
                + HexFormat.of().formatHex(TombstoneIndex.deletedKey(indexed));
    }
}
