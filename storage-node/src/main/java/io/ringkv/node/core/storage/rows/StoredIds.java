package io.ringkv.node.core.storage.rows;

import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The rows of a slot's request ids, grouped by the keys that they belong to, in the order of the keys. */
final class StoredIds implements AutoCloseable {
    private final RowCursor rows;
    private byte @Nullable [] key;

    private StoredIds(RowCursor rows) {
        this.rows = rows;
        next();
    }

    /** @param key exclusive; null for the first key */
    static StoredIds after(Rows rows, int slot, byte @Nullable [] key) {
        return new StoredIds(rows.scan(
                RowSpace.REQUEST, slot, key == null ? null : StoredRequestId.upperBoundOf(key)));
    }

    /** @param key inclusive */
    static StoredIds from(Rows rows, int slot, byte[] key) {
        return new StoredIds(rows.scan(RowSpace.REQUEST, slot, StoredRequestId.lowerBoundOf(key)));
    }

    private void next() {
        key = rows.next() ? StoredRequestId.userKey(rows.key()) : null;
    }

    /** Returns the next key that has ids; null if there is none. */
    byte @Nullable [] key() {
        return key;
    }

    /** Advances past the ids of all lower keys. Returns false if they are too many. */
    boolean skipTo(byte[] wanted, int idsMax) {
        for (int skipped = 0; key != null && Arrays.compareUnsigned(key, wanted) < 0; skipped++) {
            if (skipped == idsMax) {
                return false;
            }
            next();
        }
        return true;
    }

    /** Returns the id rows of a key, and advances past that key. The ids of all lower keys must have been passed. */
    List<byte[]> of(byte[] wanted) {
        if (!Arrays.equals(wanted, key)) {
            return List.of();
        }
        List<byte[]> found = new ArrayList<>();
        while (Arrays.equals(wanted, key)) {
            found.add(rows.row());
            next();
        }
        return found;
    }

    @Override
    public void close() {
        rows.close();
    }
}
