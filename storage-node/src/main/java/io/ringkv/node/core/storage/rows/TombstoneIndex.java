package io.ringkv.node.core.storage.rows;

import io.ringkv.model.record.Row;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;

import java.util.Arrays;

/**
 * The index of tombstones by version, which lets a purge find the oldest ones without scanning the slot. At startup
 * this class checks that the index has exactly the stored tombstones, since older versions did not maintain it.
 *
 * <p>An entry's key is {@code term 8 | sequence 8}, and its row is the deleted key. From format 6 on, a short deleted key follows the
 * version instead, so that a purge need not read the row from the log.
 */
public final class TombstoneIndex {
    private static final int ENTRIES_PER_BATCH = 1_000;

    private static final int VERSION_BYTES = 2 * Long.BYTES;

    /** A longer key would take too much of the memory for the store's index. */
    private static final int INLINE_BYTES_MAX = 128;

    private static final byte[] EMPTY = {};

    private final KeyValueStore store;
    private long expectedChecksum;

    public TombstoneIndex(KeyValueStore store) {
        this.store = store;
    }

    static void add(StoreBatch batch, Key key, Version version, boolean mayInline) {
        boolean isInline = mayInline && key.bytes().length <= INLINE_BYTES_MAX;
        batch.put(
                RowSpace.TOMBSTONE,
                key.slot(),
                indexKey(version, isInline ? key.bytes() : EMPTY),
                isInline ? EMPTY : key.bytes());
    }

    /** Removes the entry, whichever form it has. */
    static void remove(StoreBatch batch, Key key, Version version) {
        batch.delete(RowSpace.TOMBSTONE, key.slot(), indexKey(version, EMPTY));
        if (key.bytes().length <= INLINE_BYTES_MAX) {
            batch.delete(RowSpace.TOMBSTONE, key.slot(), indexKey(version, key.bytes()));
        }
    }

    private static byte[] indexKey(Version version, byte[] suffix) {
        byte[] indexKey = new byte[VERSION_BYTES + suffix.length];
        System.arraycopy(suffix, 0, indexKey, VERSION_BYTES, suffix.length);
        Bytes.putLong(indexKey, 0, version.term());
        Bytes.putLong(indexKey, Long.BYTES, version.sequence());
        return indexKey;
    }

    /** Returns the version at the current position of a cursor over {@link RowSpace#TOMBSTONE}. */
    public static Version version(RowCursor indexed) {
        byte[] indexKey = indexed.key();
        return new Version(Bytes.getLong(indexKey, 0), Bytes.getLong(indexKey, Long.BYTES));
    }

    /** Returns the deleted key at the current position of such a cursor. */
    public static byte[] deletedKey(RowCursor indexed) {
        byte[] indexKey = indexed.key();
        return indexKey.length > VERSION_BYTES
                ? Arrays.copyOfRange(indexKey, VERSION_BYTES, indexKey.length)
                : indexed.row();
    }

    /** Returns the tombstones of a slot above a version, the oldest first. */
    public static RowCursor after(Rows rows, int slot, Version version) {
        byte[] highestKey = new byte[INLINE_BYTES_MAX];
        Arrays.fill(highestKey, (byte) 0xff);
        return rows.scan(RowSpace.TOMBSTONE, slot, indexKey(version, highestKey));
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
                    add(batch, new Key(rows.slot(), rows.key()), row.version(), false);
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
