package io.ringkv.node.core;

import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.GroupState;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreHealth;

/** Checks the slot states that a store persists. Startup trusts these states and does not read the data rows. */
public final class StoredStates {
    private StoredStates() {}

    /** Throws if a slot's stored state does not match its rows. */
    public static void requireMatchesRows(KeyValueStore store) {
        SlotTable slots = SlotTable.load(store, StoreHealth.INTACT);
        Rows rows = new Rows(store, 0);
        for (Slot slot : slots.all()) {
            // A slot that has moved away is reset before its rows are deleted. If it returns
            // meanwhile, the transfer ends with a recount.
            boolean isBeingDropped = slot.transferring() && slot.transferTerm() == 0;
            SlotScan scan =
                    slot.isEmpty() || isBeingDropped ? null : new SlotScan(rows, slot).readAll();
            InvariantViolation.require(
                    scan == null
                            || scan.matchesExpected()
                                    && scan.counts().keys() == slot.counts().keys()
                                    && scan.counts().flushedKeys()
                                            == slot.counts().flushedKeys()
                                    && scan.counts().pages() == slot.counts().pages()
                                    && scan.counts().garbageLists()
                                            == slot.counts().garbageLists(),
                    "the stored state of slot " + slot.number() + " does not match its rows");
        }
    }

    /** Removes the states, as if an older version had written the store. */
    public static void drop(KeyValueStore store) {
        try (StoreBatch batch = store.newBatch();
                RowCursor rows = store.scanAll(RowSpace.SLOT)) {
            while (rows.next()) {
                if (!Rows.isSlotMetadata(rows.key()) && !GroupState.isKey(rows.key())) {
                    batch.delete(RowSpace.SLOT, rows.slot(), rows.key());
                }
            }
            store.write(batch);
        }
    }
}
