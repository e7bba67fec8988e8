package io.ringkv.node.core.storage.slot;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.legacy.KeyListCheck;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/** All slots of a node. At startup it restores their metadata (synced term, position and watermarks) and states. */
public final class SlotTable {
    private final Slot[] slots = new Slot[SlotSet.SLOTS];
    private final DirtySlots changes = new DirtySlots();
    private final StoredBytes bytes = new StoredBytes();
    private final SlotStates states = new SlotStates(slots, changes);

    SlotTable() {
        Arrays.setAll(slots, number -> new Slot(number, changes, bytes));
    }

    /**
     * Loads the states of all slots. All rows are scanned instead if the store does not persist the states, or if it
     * may have lost writes: the scan detects a corrupt row, and a lost row changes the digest.
     */
    public static SlotTable load(KeyValueStore store, StoreHealth health) {
        SlotTable table = new SlotTable();
        if (health == StoreHealth.SUSPECT || !table.states.restore(store)) {
            table.readAll(store);
            table.states.markAllUnsaved(store);
        }
        if (health == StoreHealth.SUSPECT) {
            for (Slot slot : table.slots) {
                slot.markSuspect();
            }
        }
        return table;
    }

    private void readAll(KeyValueStore store) {
        try (RowCursor metadataRows = store.scanAll(RowSpace.SLOT)) {
            while (metadataRows.next()) {
                if (Rows.isSlotMetadata(metadataRows.key())) {
                    slots[metadataRows.slot()].restoreMetadata(metadataRows.row());
                }
            }
        }
        KeyListCheck keyList = new KeyListCheck(store);
        TombstoneIndex tombstones = new TombstoneIndex(store);
        try (RowCursor rows = new Rows(store, 0).scanAll(RowSpace.DATA)) {
            while (rows.next()) {
                Key key = new Key(rows.slot(), rows.key());
                Row row = Row.of(rows.row());
                addRow(key, row);
                if (row.holdsKey()) {
                    keyList.expect(key);
                } else if (row.isTombstone()) {
                    tombstones.expect(rows.slot(), row.version());
                }
            }
        }
        keyList.rebuildIfDifferent();
        tombstones.rebuildIfDifferent();
        try (RowCursor ids = store.scanAll(RowSpace.REQUEST)) {
            while (ids.next()) {
                addRequestId(
                        ids.slot(),
                        StoredRequestId.userKey(ids.key()),
                        StoredRequestId.decode(ids.row()));
            }
        }
    }

    private void addRow(Key key, Row row) {
        if (!row.intactFor(key.slot(), key.bytes())) {
            throw new StoreException(
                    StoreException.Kind.CORRUPT,
                    "a row of slot " + key.slot() + " fails its checksum",
                    null);
        }
        Slot slot = slots[key.slot()];
        slot.changeDigest(0, SlotDigest.of(key, row.version()));
        slot.changeBytes(key.bytes().length + row.bytes().length);
        slot.added(key, row);
        advance(slot, row.term(), row.sequence());
    }

    private void addRequestId(int number, byte[] key, StoredRequestId storedId) {
        Slot slot = slots[number];
        slot.changeDigest(0, SlotDigest.of(new Key(number, key), storedId));
        slot.sessions().add(storedId.id());
        advance(slot, storedId.version().term(), storedId.version().sequence());
    }

    /** Raises the position. Everything applied after the metadata was stored has left its version in some row. */
    private static void advance(Slot slot, long term, long sequence) {
        if (!slot.transferring() && term == slot.syncedTerm() && sequence > slot.position()) {
            slot.applied(sequence);
        }
    }

    /** Throws an IllegalArgumentException if there is no such slot. */
    public Slot get(int slot) {
        if (slot < 0 || slot >= slots.length) {
            throw new IllegalArgumentException("there is no slot " + slot);
        }
        return slots[slot];
    }

    /** From now on, all slots add their changes to this tail. */
    public void useTail(LogTail tail) {
        for (Slot slot : slots) {
            slot.useTail(tail);
        }
    }

    /** A read needs nothing else of its slot, so this avoids the cache misses for a slot that was never flushed. */
    public Version flushMark(int slot) {
        return changes.wasFlushed(slot) ? slots[slot].watermarks().flushed() : Version.NONE;
    }

    /** @param watcher gets each slot whose flush mark changes, and with it the keys that exist */
    public void watchFlushMarks(IntConsumer watcher) {
        changes.watchFlushMarks(watcher);
    }

    public Slot[] all() {
        return slots;
    }

    /** Returns the bytes of the keys and rows of all slots. */
    public StoredBytes bytes() {
        return bytes;
    }

    /** Returns the slots in ascending order. */
    public List<Slot> of(SlotSet slotSet) {
        List<Slot> found = new ArrayList<>(slotSet.size());
        slotSet.forEach(number -> found.add(slots[number]));
        return found;
    }

    /** Returns the slots whose metadata may have changed since the last call. There is only one caller. */
    SlotSet takeMetadataChanges() {
        return changes.takeMetadataChanges();
    }

    /** @param bytesMax the size of the {@link StateJournal}; 0 while the previous release must be able to read the store */
    public void limitJournal(long bytesMax) {
        changes.journal.limitTo(bytesMax);
    }

    /** Adds the states of changed slots to a batch, for a store that persists them. */
    public void addStatesTo(StoreBatch batch) {
        states.addTo(batch);
    }
}
