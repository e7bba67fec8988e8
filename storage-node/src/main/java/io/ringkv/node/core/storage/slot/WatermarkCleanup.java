package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Removes what is below a slot's raised watermarks: request ids below the session floor (rule I2), and tombstones at or
 * below the purge watermark (rule D2). A tombstone stays while it carries a request id that is still recognised. The
 * primary and the replicas do this at the same log position, so their digests stay equal.
 */
public final class WatermarkCleanup {
    private record Indexed(byte[] indexKey, Key key, Version version) {}

    private WatermarkCleanup() {}

    public static void raise(Rows rows, Slot slot, SlotWatermarks marks) {
        SlotWatermarks before = slot.watermarks();
        slot.changeDigest(SlotDigest.of(before), SlotDigest.of(marks));
        slot.watermarks(marks);
        if (marks.floorMs() == before.floorMs()) {
            purge(rows, slot, before.purged());
        } else {
            dropBelow(rows, slot, before.purged());
        }
    }

    /** Drops the tombstones between the previous purge watermark and the current one. */
    private static void purge(Rows rows, Slot slot, Version before) {
        try (RowCursor tombstones = TombstoneIndex.after(rows, slot.number(), before)) {
            rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
            dropTombstones(rows, slot, tombstones, before);
        }
    }

    /**
     * Drops everything below the slot's watermarks.
     *
     * @param before the previous purge watermark. Below it are only tombstones that were kept for their request ids
     */
    public static void dropBelow(Rows rows, Slot slot, Version before) {
        boolean anyPurged = slot.counts().tombstones() > slot.counts().unpurged()
                || !slot.watermarks().purged().equals(before);
        // Opening the cursors flushes the slot's earlier changes. The metadata, which has the
        // watermarks, and the deletes are then stored atomically. A crash between them would
        // keep rows that no other replica has, or make an old request look new.
        try (RowCursor ids = rows.scan(RowSpace.REQUEST, slot.number(), null);
                RowCursor tombstones =
                        anyPurged ? rows.scan(RowSpace.TOMBSTONE, slot.number(), null) : null) {
            rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
            slot.sessions()
                    .forgetBelow(slot.watermarks().floorMs(), slot.counts().tombstones());
            dropIds(rows, slot, ids);
            if (tombstones != null) {
                dropTombstones(rows, slot, tombstones, before);
            }
        }
    }

    private static void dropIds(Rows rows, Slot slot, RowCursor ids) {
        while (ids.next()) {
            StoredRequestId storedId = StoredRequestId.decode(ids.row());
            if (storedId.id().sessionCreatedMs() < slot.watermarks().floorMs()) {
                Key key = new Key(slot.number(), StoredRequestId.userKey(ids.key()));
                slot.changed(key);
                slot.changeDigest(SlotDigest.of(key, storedId), 0);
                rows.batch(slot.number()).delete(RowSpace.REQUEST, slot.number(), ids.key());
            } else {
                slot.sessions().add(storedId.id());
            }
        }
    }

    private static void dropTombstones(Rows rows, Slot slot, RowCursor tombstones, Version before) {
        List<Indexed> group = new ArrayList<>();
        while (tombstones.next()) {
            Version version = TombstoneIndex.version(tombstones);
            if (version.compareTo(slot.watermarks().purged()) > 0) {
                break;
            }
            Key key = new Key(slot.number(), TombstoneIndex.deletedKey(tombstones));
            group.add(new Indexed(tombstones.key(), key, version));
            if (group.size() == Rows.PREFETCHED_KEYS_MAX) {
                dropGroup(rows, slot, group, before);
            }
        }
        dropGroup(rows, slot, group, before);
    }

    /** The cache misses of a group overlap. */
    private static void dropGroup(Rows rows, Slot slot, List<Indexed> group, Version before) {
        Key[] keys = new Key[group.size()];
        Arrays.setAll(keys, i -> group.get(i).key);
        rows.prefetch(keys, keys.length);
        for (Indexed indexed : group) {
            if (tryDrop(rows, slot, indexed, before)) {
                rows.batch(slot.number())
                        .delete(RowSpace.TOMBSTONE, slot.number(), indexed.indexKey);
            }
        }
        group.clear();
    }

    /** Returns false if the tombstone stays for its request id. */
    private static boolean tryDrop(Rows rows, Slot slot, Indexed indexed, Version before) {
        Row row = rows.peek(indexed.key);
        // A disk may have lost the row.
        if (row == null || !row.isTombstone() || !row.version().equals(indexed.version)) {
            return true;
        }
        RequestId id = row.requestId();
        boolean idIsNeeded =
                id != null && id.sessionCreatedMs() >= slot.watermarks().floorMs();
        slot.counts().purged(indexed.version.compareTo(before) > 0, !idIsNeeded);
        if (!idIsNeeded) {
            drop(rows, slot, indexed.key, row);
        }
        return !idIsNeeded;
    }

    private static void drop(Rows rows, Slot slot, Key key, Row tombstone) {
        slot.changed(key);
        slot.changeDigest(SlotDigest.of(key, tombstone.version()), 0);
        slot.changeBytes(-(key.bytes().length + tombstone.bytes().length));
        rows.batch(slot.number()).delete(RowSpace.DATA, slot.number(), key.bytes());
        rows.invalidate(key);
    }
}
