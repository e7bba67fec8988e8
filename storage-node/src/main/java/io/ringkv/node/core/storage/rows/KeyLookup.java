package io.ringkv.node.core.storage.rows;

import org.jspecify.annotations.Nullable;

/** Reads the stored state of single keys of a slot, in ascending order. Nothing may be written meanwhile. */
public final class KeyLookup implements AutoCloseable {
    /** The request ids of other keys that are passed one by one. Beyond that, a new cursor is cheaper. */
    private static final int SKIPPED_IDS_MAX = 32;

    private final Rows rows;
    private final int slot;
    private StoredIds ids;

    /** @param after a key before the first one; null for none */
    public KeyLookup(Rows rows, int slot, byte @Nullable [] after) {
        this.rows = rows;
        this.slot = slot;
        this.ids = StoredIds.after(rows, slot, after);
    }

    public StoredKey of(byte[] key) {
        if (!ids.skipTo(key, SKIPPED_IDS_MAX)) {
            StoredIds behind = ids;
            ids = StoredIds.from(rows, slot, key);
            behind.close();
        }
        return new StoredKey(key, rows.rawStored(slot, key), ids.of(key));
    }

    @Override
    public void close() {
        ids.close();
    }
}
