package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * Recomputes the digest of one slot from the rows on disk, in steps between later writes. The result belongs to the log
 * position at which the scan was created: a change of a key that is still unread is subtracted again. So the scan closes
 * its cursors at each change, and needs no memory for changes. A corrupt row is left out, which makes the digest
 * differ. A disk error aborts the scan without a digest. At its end the scan corrects the slot's byte count.
 */
public final class SlotScan implements SlotWatcher {
    /** Reading this many bytes costs as much as finding one row. */
    public static final int BYTES_PER_STEP = 4_096;

    /** Opening a cursor may sort a slot of this size. Keeping it open for longer keeps the store from freeing space. */
    private static final int ROWS_PER_CURSOR = 10_000;

    private final Rows source;
    private final Slot scannedSlot;
    private final int slot;
    private final SlotReport expected;
    private final SlotWatermarks marks;
    private final SlotCounts counts = new SlotCounts();
    private final long bytesBefore;
    /** The last key that was read; null before the first. */
    private byte @Nullable [] passed;

    private @Nullable Cursors cursors;
    private boolean isUnreadKeyChanging;
    private long digestBeforeChange;
    private long bytesBeforeChange;
    private long bytes;
    private long digest;
    private long rows;
    private boolean sawChanges;
    private boolean interrupted;
    private boolean done;

    /** The unread rows and request ids, with the key of the next of each. */
    private final class Cursors {
        final RowCursor data = source.scan(RowSpace.DATA, slot, passed);
        final RowCursor ids = source.scan(
                RowSpace.REQUEST,
                slot,
                passed == null ? null : StoredRequestId.upperBoundOf(passed));
        final long rowsBefore = rows;
        byte @Nullable [] keyOfRow;
        byte @Nullable [] keyOfId;

        Cursors() {
            nextRow();
            nextId();
        }

        void nextRow() {
            keyOfRow = data.next() ? data.key() : null;
        }

        void nextId() {
            keyOfId = ids.next() ? StoredRequestId.userKey(ids.key()) : null;
        }

        /** Returns null at the end of the slot. */
        byte @Nullable [] key() {
            boolean isRowNext = keyOfId == null
                    || keyOfRow != null && Arrays.compareUnsigned(keyOfRow, keyOfId) <= 0;
            return isRowNext ? keyOfRow : keyOfId;
        }
    }

    public SlotScan(Rows rows, Slot slot) {
        this.source = rows;
        this.scannedSlot = slot;
        this.slot = slot.number();
        this.bytesBefore = slot.bytes();
        this.expected = slot.report();
        this.marks = slot.watermarks();
        this.digest = SlotDigest.of(marks);
        slot.watch(this);
    }

    @Override
    public void changing(Key key) {
        subtractChange();
        closeCursors();
        sawChanges = true;
        isUnreadKeyChanging = passed == null || Arrays.compareUnsigned(key.bytes(), passed) > 0;
        digestBeforeChange = digestOfKeys();
        bytesBeforeChange = scannedSlot.bytes();
    }

    /** Takes back the last change, if the scan will read its result. */
    private void subtractChange() {
        if (isUnreadKeyChanging) {
            digest -= digestOfKeys() - digestBeforeChange;
            bytes -= scannedSlot.bytes() - bytesBeforeChange;
            isUnreadKeyChanging = false;
        }
    }

    private long digestOfKeys() {
        return scannedSlot.digest() - SlotDigest.of(scannedSlot.watermarks());
    }

    @Override
    public void replaced() {
        interrupted = true;
        close();
    }

    /**
     * Continues the scan for a number of steps. A row takes one step, and a large row takes more. Returns the steps
     * taken: at least one until the scan is done, and more than the maximum after a large key.
     */
    public int read(int stepsMax) {
        if (done || stepsMax <= 0) {
            return 0;
        }
        subtractChange();
        Cursors unread = cursors == null ? new Cursors() : cursors;
        cursors = unread;
        int steps = 0;
        while (steps < stepsMax) {
            byte[] key = unread.key();
            if (key == null) {
                close();
                scannedSlot.changeBytes(bytes - bytesBefore);
                return steps + 1;
            }
            // A key is read together with its request ids, so that it is either read or unread.
            if (Arrays.equals(key, unread.keyOfRow)) {
                steps += 1 + addRow(unread.data) / BYTES_PER_STEP;
                unread.nextRow();
            }
            for (; Arrays.equals(key, unread.keyOfId); unread.nextId()) {
                steps++;
                addId(key, unread.ids);
            }
            passed = key;
        }
        if (rows - unread.rowsBefore >= ROWS_PER_CURSOR) {
            closeCursors();
        }
        return steps;
    }

    private void closeCursors() {
        Cursors open = cursors;
        if (open != null) {
            cursors = null;
            open.data.close();
            open.ids.close();
        }
    }

    /** Returns the size of the row. */
    private int addRow(RowCursor data) {
        rows++;
        Row row = Row.of(data.row());
        bytes += data.key().length + row.bytes().length;
        if (row.intactFor(slot, data.key())) {
            digest += SlotDigest.of(new Key(slot, data.key()), row.version());
            counts.added(data.key(), row, marks);
        }
        return row.bytes().length;
    }

    private void addId(byte[] key, RowCursor ids) {
        rows++;
        byte[] row = ids.row();
        if (StoredRequestId.isRow(ids.key(), row)) {
            digest += SlotDigest.of(new Key(slot, key), StoredRequestId.decode(row));
        }
    }

    /** Completes the scan at once. */
    public SlotScan readAll() {
        while (!done) {
            read(Integer.MAX_VALUE);
        }
        return this;
    }

    public boolean done() {
        return done;
    }

    /** Stops following the slot's changes, also if the scan is incomplete. */
    public void close() {
        done = true;
        closeCursors();
        scannedSlot.unwatch(this);
    }

    /** Returns the number of rows read. */
    public long rows() {
        return rows;
    }

    /** Returns the counts; valid only when the scan is done, and if the slot has not changed meanwhile. */
    public SlotCounts counts() {
        return counts;
    }

    /** Corrects the slot's digest and counts by what the scan has found. Call it in the turn in which the scan ends. */
    public void correctSlot() {
        if (!interrupted) {
            scannedSlot.digest(scannedSlot.digest() + digest - expected.digest());
            if (!sawChanges) {
                scannedSlot.counts(counts);
            }
        }
    }

    /** Returns the slot's in-memory report at the start of the scan. */
    public SlotReport expected() {
        return expected;
    }

    /**
     * Returns the same report with the digest of the rows; valid only when the scan is done. If the slot was replaced
     * meanwhile, it is reported as transferring, so that nothing is compared with it.
     */
    public SlotReport report() {
        return new SlotReport(
                expected.slot(),
                expected.syncedTerm(),
                expected.position(),
                expected.transferring() || interrupted,
                expected.suspect(),
                digest);
    }

    /** Returns false if the rows are known to differ from the digest in memory; valid only when the scan is done. */
    public boolean matchesExpected() {
        return interrupted || digest == expected.digest();
    }
}
