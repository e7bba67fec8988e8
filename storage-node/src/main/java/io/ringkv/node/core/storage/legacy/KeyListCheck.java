package io.ringkv.node.core.storage.legacy;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;

/**
 * Checks at startup that the store's key list (its ordered index of keys) has exactly the keys with a value, and
 * rebuilds it otherwise. It differs after an older version without a key list has written to the store.
 */
public final class KeyListCheck {
    private static final int KEYS_PER_BATCH = 1_000;

    private final KeyValueStore store;
    private long expectedChecksum;

    public KeyListCheck(KeyValueStore store) {
        this.store = store;
    }

    /** Notes a key that has a value. */
    public void expect(Key key) {
        expectedChecksum += checksumOf(key);
    }

    private static long checksumOf(Key key) {
        return key.hash() * (2L * key.slot() + 1);
    }

    /** Call this method after {@link #expect} for each key with a value. */
    public void rebuildIfDifferent() {
        long listed = 0;
        for (int database = 0; database < Slots.DATABASES; database++) {
            try (KeyCursor keys = store.scanKeyList(database, null, false)) {
                while (keys.next()) {
                    listed += checksumOf(new Key(keys.slot(), keys.key()));
                }
            }
        }
        if (listed != expectedChecksum) {
            rebuild();
        }
    }

    private void rebuild() {
        try (StoreBatch batch = store.newBatch()) {
            Writer writer = new Writer(batch);
            // A write invalidates the cursor over the key list, so each batch opens a new one.
            for (int database = 0; database < Slots.DATABASES; database++) {
                while (writer.removeBatchFromKeyList(database)) {
                    writer.write();
                }
            }
            try (RowCursor rows = store.scanAll(RowSpace.DATA)) {
                while (rows.next()) {
                    if (Row.of(rows.row()).holdsKey()) {
                        batch.addToKeyList(rows.slot(), rows.key());
                        writer.added();
                    }
                }
            }
            writer.write();
        }
    }

    private final class Writer {
        private final StoreBatch batch;
        private int keys;

        Writer(StoreBatch batch) {
            this.batch = batch;
        }

        boolean removeBatchFromKeyList(int database) {
            try (KeyCursor listed = store.scanKeyList(database, null, false)) {
                while (keys < KEYS_PER_BATCH && listed.next()) {
                    batch.removeFromKeyList(listed.slot(), listed.key());
                    keys++;
                }
            }
            return keys > 0;
        }

        void added() {
            if (++keys == KEYS_PER_BATCH) {
                write();
            }
        }

        void write() {
            store.write(batch);
            batch.clear();
            keys = 0;
        }
    }
}
