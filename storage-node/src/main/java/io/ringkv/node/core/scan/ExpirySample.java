package io.ringkv.node.core.scan;

import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.port.RowCursor;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

/**
 * Estimates how many keys of a database have a time to live, from its first rows. There is no exact count, because replicas
 * write without reading the old row.
 */
final class ExpirySample {
    private static final int ROWS_MAX = 500;
    private static final int BYTES_MAX = 1 << 20;

    /** The number of keys in the slots that may have keys with a time to live. */
    private long candidates;

    private int read;
    private long bytes;
    private int sampled;
    private int expiring;
    private double ttlSumMs;

    void add(Rows rows, Slot slot, long nowMs) {
        if (slot.counts().firstExpiryMs() == Long.MAX_VALUE) {
            return;
        }
        candidates += slot.counts().keys();
        if (isComplete()) {
            return;
        }
        try (RowCursor all = new KeyRows(rows, slot.number(), null)) {
            while (!isComplete() && all.next()) {
                add(Row.of(all.row()), slot.watermarks().flushed(), nowMs);
            }
        }
    }

    private void add(Row row, Version flushMark, long nowMs) {
        read++;
        bytes += row.bytes().length;
        boolean exists = row.holdsKey() && !row.isBelow(flushMark);
        sampled += exists ? 1 : 0;
        if (exists && row.expiryMs() != Row.NEVER) {
            expiring++;
            ttlSumMs += Math.max(0, row.expiryMs() - nowMs);
        }
    }

    private boolean isComplete() {
        return read >= ROWS_MAX || bytes >= BYTES_MAX;
    }

    void addTo(KeyCounts counts, int database) {
        if (expiring > 0) {
            counts.addExpiring(database, candidates * expiring / sampled, ttlSumMs / expiring);
        }
    }
}
