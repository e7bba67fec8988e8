package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.StoredKey;

/**
 * Maintains a slot's digest, counts and size while a slot transfer replaces its rows. The end of a transfer then needs
 * no scan, which would block the node for a second per million keys.
 */
public final class TransferAccounting {
    private TransferAccounting() {}

    /** Accounts for rows that are added to the slot. */
    public static void added(Slot slot, Key key, StoredKey rows) {
        if (rows.row() != null) {
            Row row = Row.of(rows.row());
            slot.changeBytes(bytes(rows.key(), rows.row()));
            slot.changeDigest(0, SlotDigest.of(key, row.version()));
            slot.added(key, row);
        }
        for (byte[] id : rows.ids()) {
            StoredRequestId storedId = StoredRequestId.decode(id);
            slot.changeDigest(0, SlotDigest.of(key, storedId));
            slot.sessions().add(storedId.id());
        }
    }

    /** Accounts for rows that are removed from the slot. A corrupt row was never part of the digest. */
    public static void removed(Slot slot, Key key, StoredKey rows) {
        if (rows.row() != null) {
            Row row = Row.of(rows.row());
            slot.changeBytes(-bytes(rows.key(), rows.row()));
            if (row.intactFor(slot.number(), rows.key())) {
                slot.changeDigest(SlotDigest.of(key, row.version()), 0);
                slot.counts().replaced(key.bytes(), row.version(), row.isPut(), slot.watermarks());
            }
        }
        for (byte[] id : rows.ids()) {
            slot.changeDigest(SlotDigest.of(key, StoredRequestId.decode(id)), 0);
            slot.sessions().removedId();
        }
    }

    private static long bytes(byte[] key, byte[] row) {
        return (long) key.length + row.length;
    }
}
