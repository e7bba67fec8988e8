package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/** Counts the keys and tombstones of a slot. Every written row updates the counts, so they never need a scan. */
public final class SlotCounts {
    private long keys;
    private long flushedKeys;
    private long pages;
    private long garbageLists;
    private long tombstones;
    private long unpurged;
    private long firstExpiryMs = Long.MAX_VALUE;

    /** The earliest expiry among the writes since the last expiry scan started. */
    private long firstWrittenExpiryMs = Long.MAX_VALUE;

    private long expiringWrites;

    /** Null unless the totals include the counts as they are now. */
    private @Nullable SlotTotals totals;

    private int slot;

    static SlotCounts of(SlotState state) {
        SlotCounts counts = new SlotCounts();
        counts.keys = state.keys();
        counts.flushedKeys = state.flushedKeys();
        counts.pages = state.pages();
        counts.garbageLists = state.garbageLists();
        counts.tombstones = state.tombstones();
        counts.unpurged = state.unpurged();
        counts.firstExpiryMs = state.firstExpiryMs() == 0 ? Long.MAX_VALUE : state.firstExpiryMs();
        counts.firstWrittenExpiryMs = counts.firstExpiryMs;
        return counts;
    }

    void joinTotals(SlotTotals joined, int number) {
        totals = joined;
        slot = number;
    }

    /** Call this method before the counts change or are replaced. */
    public void leaveTotals() {
        if (totals != null) {
            totals.remove(slot, this);
            totals = null;
        }
    }

    /** Loads the first and the last field into the CPU cache. The result is meaningless. */
    long prefetch() {
        return keys + (totals == null ? 0 : 1);
    }

    /** Returns the number of keys with a value. */
    public long keys() {
        return keys;
    }

    /** Returns the number of keys that a flush has deleted, and whose rows are still stored. */
    public long flushedKeys() {
        return flushedKeys;
    }

    void flushedKeys(long count) {
        leaveTotals();
        keys += flushedKeys - count;
        flushedKeys = count;
    }

    /** Returns the number of pages of collections, including garbage lists and an intent. */
    public long pages() {
        return pages;
    }

    public long garbageLists() {
        return garbageLists;
    }

    /** Returns the number of keys and pages. */
    public long liveRows() {
        return keys + pages;
    }

    public long tombstones() {
        return tombstones;
    }

    /** Returns the number of tombstones above the slot's purge watermark. */
    public long unpurged() {
        return unpurged;
    }

    /**
     * Returns a time before which no value or field of the slot expires. It may be too early, because overwritten values still
     * count.
     */
    public long firstExpiryMs() {
        return firstExpiryMs;
    }

    /** Returns the number of writes with an expiry since the last expiry scan started. */
    public long expiringWrites() {
        return expiringWrites;
    }

    /** The first expiry stays until the scan has finished, so that a scan may end anywhere, also by a crash. */
    public void startExpiryScan() {
        firstWrittenExpiryMs = Long.MAX_VALUE;
        expiringWrites = 0;
    }

    /** @param foundMs the first expiry among the rows that the scan has left */
    public void finishExpiryScan(long foundMs) {
        leaveTotals();
        firstExpiryMs = Math.min(firstWrittenExpiryMs, foundMs);
    }

    void added(byte[] key, Row row, SlotWatermarks marks) {
        leaveTotals();
        if (row.isTombstone()) {
            tombstones++;
            unpurged += row.version().compareTo(marks.purged()) > 0 ? 1 : 0;
        } else {
            addLive(key, row.isBelow(marks.flushed()), 1);
            if (row.nextExpiryMs() != Row.NEVER) {
                addExpiry(row.nextExpiryMs());
            }
        }
    }

    void addKey() {
        leaveTotals();
        keys++;
    }

    /** Returns whether this is the new first expiry. */
    boolean addExpiry(long expiryMs) {
        firstWrittenExpiryMs = Math.min(firstWrittenExpiryMs, expiryMs);
        expiringWrites++;
        if (expiryMs >= firstExpiryMs) {
            return false;
        }
        leaveTotals();
        firstExpiryMs = expiryMs;
        return true;
    }

    /** @param version {@link Version#NONE} if there was no row */
    void replaced(byte[] key, Version version, boolean hadValue, SlotWatermarks marks) {
        leaveTotals();
        if (hadValue) {
            addLive(key, version.compareTo(marks.flushed()) < 0, -1);
        } else if (!version.isNone()) {
            tombstones--;
            unpurged -= version.compareTo(marks.purged()) > 0 ? 1 : 0;
        }
    }

    /**
     * Accounts for a tombstone at or below the purge watermark.
     *
     * @param isNew whether the watermark has just risen above it
     * @param isGone whether it was removed
     */
    void purged(boolean isNew, boolean isGone) {
        leaveTotals();
        unpurged -= isNew ? 1 : 0;
        tombstones -= isGone ? 1 : 0;
    }

    private void addLive(byte[] key, boolean isBelowFlushMark, int change) {
        if (PageKeys.isReserved(key)) {
            // The rows of the transaction log stay, and would look like pages that are never freed.
            pages += PageKeys.isDecision(key) ? 0 : change;
            garbageLists += PageKeys.isGarbageList(key) ? change : 0;
        } else if (isBelowFlushMark) {
            flushedKeys += change;
        } else {
            keys += change;
        }
    }
}
