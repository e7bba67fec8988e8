package io.ringkv.node.core.rows;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.StoredRequestId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The rows of a slot's request ids, grouped by the keys that they belong to, in the order of the keys. */
final class StoredIds implements AutoCloseable {
    private final RowCursor rows;
    private byte @Nullable [] key;

    /** @param after exclusive; null for the first key */
    StoredIds(Rows rows, int slot, byte @Nullable [] after) {
        this.rows = rows.scan(
                RowSpace.REQUEST, slot, after == null ? null : StoredRequestId.upperBoundOf(after));
        next();
    }

    private void next() {
        key = rows.next() ? StoredRequestId.userKey(rows.key()) : null;
    }

    /** Returns the next key that has ids; null if there is none. */
    byte @Nullable [] key() {
        return key;
    }

    /** Returns the id rows of a key, and advances past that key. Keys must be passed in ascending order. */
    List<byte[]> of(byte[] wanted) {
        while (key != null && Arrays.compareUnsigned(key, wanted) < 0) {
            next();
        }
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
