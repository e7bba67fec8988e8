package io.ringkv.node.core.storage.rows;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Deletes rows of a slot one by one, in steps. Deleting a range of the store would be faster, but would slow down every
 * later scan. Each step resumes after the last deleted key, because RocksDB would otherwise skip all earlier deletes
 * again. Nothing may write these rows meanwhile.
 */
public final class RowDeleter {
    private final Rows rows;
    private final int slot;
    private final List<RowSpace> spaces;
    private int spacesDone;
    private byte @Nullable [] after;

    private RowDeleter(Rows rows, int slot, RowSpace... spaces) {
        this.rows = rows;
        this.slot = slot;
        this.spaces = List.of(spaces);
    }

    /** Deletes everything of a slot but its metadata. */
    public static RowDeleter ofContent(Rows rows, int slot) {
        return new RowDeleter(
                rows, slot, RowSpace.DATA, RowSpace.REQUEST, RowSpace.TOMBSTONE, RowSpace.COPY);
    }

    public static RowDeleter ofStagedTransfer(Rows rows, int slot) {
        return new RowDeleter(rows, slot, RowSpace.COPY);
    }

    /** Returns the number of deleted rows, which is below the maximum only if none are left. */
    public int delete(int rowsMax) {
        int deleted = 0;
        while (deleted < rowsMax && spacesDone < spaces.size()) {
            RowSpace space = spaces.get(spacesDone);
            try (RowCursor cursor = rows.scan(space, slot, after)) {
                for (; deleted < rowsMax && cursor.next(); deleted++) {
                    delete(space, cursor.key());
                }
            }
            if (deleted < rowsMax) {
                spacesDone++;
                after = null;
            }
        }
        return deleted;
    }

    private void delete(RowSpace space, byte[] key) {
        rows.batch(slot).delete(space, slot, key);
        if (space == RowSpace.DATA) {
            rows.batch(slot).removeFromKeyList(slot, key);
            rows.invalidate(new Key(slot, key));
        }
        after = key;
    }
}
