package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;

/** Applies one record to the rows and the digest of a slot, with the same steps on the primary and on a replica. */
public final class AppliedRecord {
    private AppliedRecord() {}

    /** @param isPrimary whether this node is the primary that wrote the record, and so will probably read it soon */
    public static void apply(
            Rows rows, Slot slot, Key key, ReplicatedRecord record, boolean isPrimary) {
        Row row = record.row();
        boolean isWatermark = row.isWatermark();
        slot.addToTail(isWatermark ? null : key.bytes());
        if (isPlain(slot, key, record)) {
            slot.changed(key);
            store(rows, key, record, isPrimary);
            slot.appliedPlain(
                    row,
                    digestChange(key, record),
                    bytesChange(slot, record),
                    !record.replacesLive());
            return;
        }
        if (isWatermark && !row.isFlushMark()) {
            // The cleanup flushes the slot. Flush first, so that the slot state stored
            // with the earlier changes does not include this record.
            rows.flushSlot(slot.number());
            rows.flushIfLarge();
        }
        if (!slot.transferring()) {
            slot.applied(row.sequence());
        }
        slot.changed(key);
        if (row.isFloor()) {
            WatermarkCleanup.raise(rows, slot, slot.watermarks().withFloor(row.floorMs()));
        } else if (row.isPurge()) {
            // In a transfer this may be a long way. The last chunk has the mark too, and takes it
            // in steps.
            if (!slot.awaitsLastChunk()) {
                WatermarkCleanup.raise(rows, slot, slot.watermarks().withPurged(row.purgeMark()));
            }
        } else if (row.isFlushMark()) {
            slot.setFlushMark(
                    row.version(), slot.counts().keys() + slot.counts().flushedKeys());
            rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        } else if (!row.isNote()) {
            store(rows, key, record, isPrimary);
            slot.changeDigest(0, digestChange(key, record));
            slot.changeBytes(bytesChange(slot, record));
            slot.counts()
                    .replaced(
                            key.bytes(),
                            record.previous(),
                            record.replacesLive(),
                            slot.watermarks());
            slot.added(key, row);
        }
        for (int i = 0; i < record.droppedIds().size(); i++) {
            StoredRequestId droppedId = record.droppedIds().get(i);
            rows.dropRequestId(key, droppedId.id());
            slot.sessions().removedId();
            slot.changeDigest(SlotDigest.of(key, droppedId), 0);
        }
        StoredRequestId storedId = record.storedId();
        if (storedId != null) {
            rows.putRequestId(key, storedId);
            slot.sessions().add(storedId.id());
            slot.changeDigest(0, SlotDigest.of(key, storedId));
        }
    }

    /** Whether the record overwrites a value or adds a key, and changes no other count. */
    private static boolean isPlain(Slot slot, Key key, ReplicatedRecord record) {
        return record.row().isPut()
                && record.storedId() == null
                && record.droppedIds().isEmpty()
                && slot.syncedTerm() != 0
                && !slot.transferring()
                && (record.replacesLive()
                        ? record.previous().compareTo(slot.watermarks().flushed()) >= 0
                        : record.previous().isNone() && !PageKeys.isReserved(key.bytes()));
    }

    private static void store(Rows rows, Key key, ReplicatedRecord record, boolean isPrimary) {
        Row row = record.row();
        byte[] delta = record.delta();
        if (delta != null) {
            rows.change(key, row, delta);
        } else if (isPrimary) {
            rows.put(key, row);
        } else {
            rows.apply(key, row);
        }
        if (row.isPut() != record.replacesLive() && !PageKeys.isReserved(key.bytes())) {
            rows.setListed(key, row.isPut());
        }
        if (!record.previous().isNone() && !record.replacesLive()) {
            rows.indexTombstone(key, record.previous(), false);
        }
        if (row.isTombstone()) {
            rows.indexTombstone(key, row.version(), true);
        }
    }

    private static long digestChange(Key key, ReplicatedRecord record) {
        Row row = record.row();
        return SlotDigest.of(key, row.term(), row.sequence())
                - SlotDigest.of(key, record.previous());
    }

    /**
     * If the record does not carry the replaced row's length, the slot's mean row size is used until the next scan
     * corrects the sum.
     */
    private static long bytesChange(Slot slot, ReplicatedRecord record) {
        long added = (long) record.key().length + record.row().bytes().length;
        if (record.previous().isNone()) {
            return added;
        }
        return record.replacedBytes() == ReplicatedRecord.UNKNOWN_LENGTH
                ? added
                        - slot.bytes()
                                / Math.max(
                                        1,
                                        slot.counts().liveRows() + slot.counts().tombstones())
                : added - record.key().length - record.replacedBytes();
    }
}
