package io.ringkv.node.core.storage.rows;

import io.ringkv.model.record.Row;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

/**
 * The index of tombstones by version, which lets a purge find the oldest ones without scanning the slot. At startup
 * this class checks that the index has exactly the stored tombstones, since older versions did not maintain it.
 */
public final class TombstoneIndex {
    private static final int ENTRIES_PER_BATCH = 1_000;

    private final KeyValueStore store;
    private long expectedChecksum;

    public TombstoneIndex(KeyValueStore store) {
        this.store = store;
    }

    static byte[] indexKey(Version version) {
        byte[] indexKey = new byte[2 * Long.BYTES];
        Bytes.putLong(indexKey, 0, version.term());
        Bytes.putLong(indexKey, Long.BYTES, version.sequence());
        return indexKey;
    }

    /** Returns the version at the current position of a cursor over {@link RowSpace#TOMBSTONE}. */
    public static Version version(RowCursor indexed) {
        byte[] indexKey = indexed.key();
        return new Version(Bytes.getLong(indexKey, 0), Bytes.getLong(indexKey, Long.BYTES));
    }

    /** Returns the tombstones of a slot above a version, the oldest first. */
    public static RowCursor after(Rows rows, int slot, Version version) {
        return rows.scan(RowSpace.TOMBSTONE, slot, indexKey(version));
    }

    /**
     * Returns a purge watermark that is not above the wanted one, and that limits the work of the next purge.
     *
     * @param tombstonesMax the maximum number of tombstones between the last watermark and the result
     */
    public static Version purgeWatermark(
            Rows rows, int slot, Version last, Version wanted, int tombstonesMax) {
        try (RowCursor tombstones = after(rows, slot, last)) {
            Version purgeWatermark = wanted;
            for (int i = 0; i < tombstonesMax && tombstones.next(); i++) {
                purgeWatermark = version(tombstones);
            }
            return tombstones.next() && purgeWatermark.compareTo(wanted) < 0
                    ? purgeWatermark
                    : wanted;
        }
    }

    /** Records a tombstone that the store has. */
    public void expect(int slot, Version version) {
        expectedChecksum += checksumOf(slot, version);
    }

    private static long checksumOf(int slot, Version version) {
        long mixed = (version.term() * 0x9E3779B97F4A7C15L + version.sequence()) * (2L * slot + 1);
        return (mixed ^ mixed >>> 29) * 0xBF58476D1CE4E5B9L;
    }

    /** Call this method after {@link #expect} for each tombstone. */
    public void rebuildIfDifferent() {
        long indexed = 0;
        try (RowCursor all = store.scanAll(RowSpace.TOMBSTONE)) {
            while (all.next()) {
                indexed += checksumOf(all.slot(), version(all));
            }
        }
        if (indexed != expectedChecksum) {
            rebuild();
        }
    }

    private void rebuild() {
        try (StoreBatch batch = store.newBatch();
                RowCursor indexed = store.scanAll(RowSpace.TOMBSTONE);
                RowCursor rows = store.scanAll(RowSpace.DATA)) {
            int changes = 0;
            while (indexed.next()) {
                batch.delete(RowSpace.TOMBSTONE, indexed.slot(), indexed.key());
                changes = flushIfFull(batch, changes + 1);
            }
            while (rows.next()) {
                Row row = Row.of(rows.row());
                if (row.isTombstone()) {
                    batch.put(RowSpace.TOMBSTONE, rows.slot(), indexKey(row.version()), rows.key());
                    changes = flushIfFull(batch, changes + 1);
                }
            }
            store.write(batch);
        }
    }

    /** Writes a full batch. Returns the number of changes in it afterwards. */
    private int flushIfFull(StoreBatch batch, int changes) {
        if (changes < ENTRIES_PER_BATCH) {
            return changes;
        }
        store.write(batch);
        batch.clear();
        return 0;
    }
}
