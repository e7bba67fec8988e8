package io.ringkv.node.core.slot;

import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;

/**
 * Recomputes the digest of one slot from the rows on disk. It reads a snapshot taken at its creation, so it can run
 * incrementally between later writes. The result belongs to the log position of that snapshot. A corrupt row is left
 * out, which makes the digest differ. A disk error aborts the scan without a digest. At its end the scan corrects the
 * slot's byte count.
 */
public final class SlotScan {
    /** Reading this many bytes costs as much as finding one row. */
    private static final int BYTES_PER_STEP = 4_096;

    private final Slot scannedSlot;
    private final int slot;
    private final SlotReport expected;
    private final RowCursor data;
    private final RowCursor ids;
    private final SlotWatermarks marks;
    private final SlotCounts counts = new SlotCounts();
    private final SlotCounts countsBefore;
    private final long bytesBefore;
    private long bytes;
    private long digest;
    private long rows;
    private boolean dataRead;
    private boolean done;

    public SlotScan(Rows rows, Slot slot) {
        this.scannedSlot = slot;
        this.slot = slot.number();
        this.countsBefore = slot.counts();
        this.bytesBefore = slot.bytes();
        this.expected = slot.report();
        this.marks = slot.watermarks();
        this.digest = SlotDigest.of(marks);
        this.data = rows.scan(RowSpace.DATA, slot.number(), null);
        this.ids = rows.scan(RowSpace.REQUEST, slot.number(), null);
    }

    /**
     * Continues the scan for a number of steps. A row takes one step, and a large row takes more. Returns the steps
     * taken: at least one until the scan is done, and more than the maximum after a large row.
     */
    public int read(int stepsMax) {
        int steps = 0;
        while (!done && steps < stepsMax) {
            steps++;
            if (!dataRead && data.next()) {
                steps += addRow() / BYTES_PER_STEP;
            } else {
                dataRead = true;
                addIdOrEnd();
            }
        }
        return steps;
    }

    /** Returns the size of the row. */
    private int addRow() {
        rows++;
        Row row = Row.of(data.row());
        bytes += data.key().length + row.bytes().length;
        if (row.intactFor(slot, data.key())) {
            digest += SlotDigest.of(new Key(slot, data.key()), row.version());
            counts.added(data.key(), row, marks);
        }
        return row.bytes().length;
    }

    private void addIdOrEnd() {
        if (!ids.next()) {
            close();
            correctBytes();
            return;
        }
        rows++;
        if (StoredRequestId.isRow(ids.key(), ids.row())) {
            Key key = new Key(slot, StoredRequestId.userKey(ids.key()));
            digest += SlotDigest.of(key, StoredRequestId.decode(ids.row()));
        }
    }

    /**
     * Corrects the drift that the byte count had at the snapshot, unless the slot has been reset or recounted since
     * then.
     */
    private void correctBytes() {
        if (scannedSlot.counts() == countsBefore) {
            scannedSlot.changeBytes(bytes - bytesBefore);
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

    /** Frees the cursors, also those of an incomplete scan. */
    public void close() {
        if (!done) {
            done = true;
            data.close();
            ids.close();
        }
    }

    /** Returns the number of rows read. */
    public long rows() {
        return rows;
    }

    /** Returns the counts; valid only when the scan is done. */
    public SlotCounts counts() {
        return counts;
    }

    /** Returns the slot's in-memory report at the time of the snapshot. */
    public SlotReport expected() {
        return expected;
    }

    /** Returns the same report with the digest of the rows; valid only when the scan is done. */
    public SlotReport report() {
        return new SlotReport(
                expected.slot(),
                expected.syncedTerm(),
                expected.position(),
                expected.transferring(),
                expected.suspect(),
                digest);
    }

    /** Whether the rows match the digest in memory; valid only when the scan is done. */
    public boolean matchesExpected() {
        return digest == expected.digest();
    }
}
