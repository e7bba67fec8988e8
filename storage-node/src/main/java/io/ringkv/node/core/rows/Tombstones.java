package io.ringkv.node.core.rows;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

/**
 * The index of tombstones by version, which lets a purge find the oldest ones without scanning the slot. At startup
 * this class checks that the index has exactly the stored tombstones, since older versions did not maintain it.
 */
public final class Tombstones {
    private static final int NOTES_IN_A_BATCH = 1_000;

    private final KeyValueStore store;
    private long sum;

    public Tombstones(KeyValueStore store) {
        this.store = store;
    }

    static byte[] place(Version version) {
        byte[] place = new byte[2 * Long.BYTES];
        Bytes.putLong(place, 0, version.term());
        Bytes.putLong(place, Long.BYTES, version.sequence());
        return place;
    }

    /** Returns the version at the current position of a cursor over {@link RowSpace#TOMBSTONE}. */
    public static Version version(RowCursor noted) {
        byte[] place = noted.key();
        return new Version(Bytes.getLong(place, 0), Bytes.getLong(place, Long.BYTES));
    }

    /** Returns the tombstones of a slot above a version, the oldest first. */
    public static RowCursor after(Rows rows, int slot, Version version) {
        return rows.scan(RowSpace.TOMBSTONE, slot, place(version));
    }

    /**
     * Returns a purge watermark that is not above the wanted one, and that limits the work of the next purge.
     *
     * @param most the maximum number of tombstones between the last watermark and the result
     */
    public static Version mark(Rows rows, int slot, Version last, Version given, int most) {
        try (RowCursor tombstones = after(rows, slot, last)) {
            Version mark = given;
            for (int i = 0; i < most && tombstones.next(); i++) {
                mark = version(tombstones);
            }
            return tombstones.next() && mark.compareTo(given) < 0 ? mark : given;
        }
    }

    /** Records a tombstone that the store has. */
    public void expect(int slot, Version version) {
        sum += sumOf(slot, version);
    }

    private static long sumOf(int slot, Version version) {
        long mixed = (version.term() * 0x9E3779B97F4A7C15L + version.sequence()) * (2L * slot + 1);
        return (mixed ^ mixed >>> 29) * 0xBF58476D1CE4E5B9L;
    }

    /** Call this method after {@link #expect} for each tombstone. */
    public void correct() {
        long noted = 0;
        try (RowCursor all = store.scanAll(RowSpace.TOMBSTONE)) {
            while (all.next()) {
                noted += sumOf(all.slot(), version(all));
            }
        }
        if (noted != sum) {
            noteAgain();
        }
    }

    private void noteAgain() {
        try (StoreBatch batch = store.newBatch();
                RowCursor noted = store.scanAll(RowSpace.TOMBSTONE);
                RowCursor rows = store.scanAll(RowSpace.DATA)) {
            int changes = 0;
            while (noted.next()) {
                batch.delete(RowSpace.TOMBSTONE, noted.slot(), noted.key());
                changes = written(batch, changes + 1);
            }
            while (rows.next()) {
                Row row = Row.of(rows.row());
                if (row.isTombstone()) {
                    batch.put(RowSpace.TOMBSTONE, rows.slot(), place(row.version()), rows.key());
                    changes = written(batch, changes + 1);
                }
            }
            store.write(batch);
        }
    }

    /** Writes a full batch. Returns the number of changes in it afterwards. */
    private int written(StoreBatch batch, int changes) {
        if (changes < NOTES_IN_A_BATCH) {
            return changes;
        }
        store.write(batch);
        batch.clear();
        return 0;
    }
}
