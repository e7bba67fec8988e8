package io.ringkv.node.core.service.scan;

import io.ringkv.model.record.PageKeys;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

/**
 * A cursor over the rows of a slot's keys, tombstones included. It seeks past the pages of collections, which may be
 * millions.
 */
public final class KeyRows implements RowCursor {
    private final Rows rows;
    private final int slot;
    private RowCursor cursor;

    /** @param afterKey null to start at the first key */
    public KeyRows(Rows rows, int slot, byte @Nullable [] afterKey) {
        this.rows = rows;
        this.slot = slot;
        cursor = rows.scan(RowSpace.DATA, slot, afterKey);
    }

    @Override
    public boolean next() {
        while (cursor.next()) {
            byte[] key = cursor.key();
            if (!PageKeys.isReserved(key)) {
                return true;
            }
            cursor.close();
            cursor = rows.scan(RowSpace.DATA, slot, PageKeys.skipFrom(key));
        }
        return false;
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public byte[] key() {
        return cursor.key();
    }

    @Override
    public byte[] row() {
        return cursor.row();
    }

    @Override
    public void close() {
        cursor.close();
    }
}
