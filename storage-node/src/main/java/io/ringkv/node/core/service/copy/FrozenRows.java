package io.ringkv.node.core.service.copy;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

/** A snapshot of some slots. Once a slot has been scanned, only later slots can be read. */
final class FrozenRows implements AutoCloseable {
    private final RowSnapshot snapshot;
    private final SlotSet slots;

    /** The slot of the cursor's row. It may be ahead of the slot that is being scanned. */
    private int cursorSlot = -1;

    private boolean isRowTaken;

    FrozenRows(Rows rows, SlotSet slots) {
        this.snapshot = rows.snapshot(slots);
        this.slots = slots;
    }

    boolean has(int slot) {
        return slots.contains(slot);
    }

    boolean isInvalidated() {
        return snapshot.isInvalidated();
    }

    @Nullable
    Row find(int slot, byte[] key) {
        // The cursor has passed a later slot only if that was empty.
        byte[] stored = slot < cursorSlot ? null : snapshot.find(slot, key);
        return stored == null ? null : Rows.verified(slot, key, stored);
    }

    /** Returns the key of the slot's next row, or null after the last one. */
    byte @Nullable [] nextKey(int slot) {
        boolean isBehind = cursorSlot < slot;
        if (isBehind) {
            snapshot.skipTo(slot);
        }
        if (isBehind || cursorSlot == slot && isRowTaken) {
            cursorSlot = snapshot.next() ? snapshot.slot() : SlotSet.SLOTS;
        }
        isRowTaken = cursorSlot == slot;
        return isRowTaken ? snapshot.key() : null;
    }

    /** Returns the row of the last {@link #nextKey}. */
    Row row() {
        return Rows.verified(cursorSlot, snapshot.key(), snapshot.row());
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
