package io.ringkv.node.core.storage.rows;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** The keys of a slot in order, as they were when this object was made. Later writes are not visible. */
public final class StoredKeys implements AutoCloseable {
    private final RowCursor rows;
    private final StoredIds ids;
    private boolean hasRow;

    /** @param after exclusive; null for the first key */
    public StoredKeys(Rows rows, int slot, byte @Nullable [] after) {
        this.rows = rows.scan(RowSpace.DATA, slot, after);
        this.ids = StoredIds.after(rows, slot, after);
        this.hasRow = this.rows.next();
    }

    /**
     * Returns the stored state of each of these keys. This turn must not have changed them.
     *
     * @param after a key before the first one; null for none
     * @param keys in their order
     */
    public static List<StoredKey> of(
            Rows rows, int slot, byte @Nullable [] after, Collection<byte[]> keys) {
        List<StoredKey> found = new ArrayList<>(keys.size());
        try (KeyLookup lookup = new KeyLookup(rows, slot, after)) {
            for (byte[] key : keys) {
                found.add(lookup.of(key));
            }
        }
        return found;
    }

    /** Returns null after the last key. */
    public @Nullable StoredKey next() {
        byte[] keyOfId = ids.key();
        if (!hasRow) {
            return keyOfId == null ? null : new StoredKey(keyOfId, null, ids.of(keyOfId));
        }
        byte[] key = rows.key();
        if (keyOfId != null && Arrays.compareUnsigned(keyOfId, key) < 0) {
            return new StoredKey(keyOfId, null, ids.of(keyOfId));
        }
        byte[] row = rows.row();
        hasRow = rows.next();
        return new StoredKey(key, row, ids.of(key));
    }

    @Override
    public void close() {
        rows.close();
        ids.close();
    }
}
