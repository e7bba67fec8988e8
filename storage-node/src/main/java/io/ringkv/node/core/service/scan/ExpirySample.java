package io.ringkv.node.core.service.scan;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.port.RowCursor;
import io.ringkv.protocol.record.Version;

import java.util.BitSet;
import java.util.Objects;

/**
 * Estimates how many keys of a database have a time to live, from its first rows. There is no exact count, because replicas
 * write without reading the old row.
 */
final class ExpirySample {
    private static final int ROWS_MAX = 500;
    private static final int BYTES_MAX = 1 << 20;

    private static final long REUSE_MS = 5_000;

    private final long takenAtMs;
    private final int firstSlot;

    /** The number of keys in the slots that may have keys with a time to live. */
    private final long candidates;

    private int read;
    private long bytes;
    private int sampled;
    private int expiring;
    private double ttlSumMs;

    ExpirySample(Rows rows, RoleTable roles, SlotTotals.Database totals, long nowMs) {
        BitSet slots = totals.slotsThatMayExpire();
        this.takenAtMs = nowMs;
        this.firstSlot = slots.nextSetBit(0);
        this.candidates = totals.expiryCandidates();
        for (int slot = firstSlot; slot >= 0 && !isFull(); slot = slots.nextSetBit(slot + 1)) {
            add(rows, Objects.requireNonNull(roles.of(slot)).slot());
        }
    }

    /** Many clients send {@code INFO} when they connect. A sample of all keys is never reused, so that it stays exact. */
    boolean isReusable(SlotTotals.Database totals, long nowMs) {
        return isFull()
                && totals.slotsThatMayExpire().nextSetBit(0) == firstSlot
                && nowMs - takenAtMs < REUSE_MS
                && Math.abs(totals.expiryCandidates() - candidates) <= candidates / 100;
    }

    private void add(Rows rows, Slot slot) {
        try (RowCursor all = new KeyRows(rows, slot.number(), null)) {
            while (!isFull() && all.next()) {
                add(Row.of(all.row()), slot.watermarks().flushed());
            }
        }
    }

    private void add(Row row, Version flushMark) {
        read++;
        bytes += row.bytes().length;
        boolean exists = row.holdsKey() && !row.isBelow(flushMark);
        sampled += exists ? 1 : 0;
        if (exists && row.expiryMs() != Row.NEVER) {
            expiring++;
            ttlSumMs += Math.max(0, row.expiryMs() - takenAtMs);
        }
    }

    private boolean isFull() {
        return read >= ROWS_MAX || bytes >= BYTES_MAX;
    }

    void addTo(KeyCounts counts, int database) {
        if (expiring > 0) {
            counts.addExpiring(database, candidates * expiring / sampled, ttlSumMs / expiring);
        }
    }
}
