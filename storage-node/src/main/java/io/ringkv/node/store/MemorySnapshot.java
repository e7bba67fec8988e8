package io.ringkv.node.store;

import io.ringkv.node.port.RowSnapshot;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A snapshot of a {@link MemoryStore}. It reads the live rows, and keeps the old rows of keys that change before their
 * slot has been read. So no write copies a slot.
 */
final class MemorySnapshot implements RowSnapshot {
    private static final byte[] NO_BYTES = {};

    /** @param row null if the key had no row */
    private record OldRow(byte @Nullable [] row) {}

    private static final class OldRows {
        final NavigableMap<byte[], OldRow> byKey = new TreeMap<>(Arrays::compareUnsigned);
        long heapBytes;
    }

    private final MemoryStore store;
    private final BitSet slots = new BitSet(SlotSet.SLOTS);
    private final NavigableMap<Integer, OldRows> oldRows = new TreeMap<>();
    private final long heapBytesMax;
    private long heapBytes;
    private boolean invalidated;

    /** The slot that is being read; -1 at the end. */
    private int slot;

    private byte @Nullable [] key;
    private byte @Nullable [] row;

    /** @param heapBytesMax the memory for old rows; beyond it, the snapshot is invalidated */
    MemorySnapshot(MemoryStore store, SlotSet slots, long heapBytesMax) {
        this.store = store;
        this.heapBytesMax = heapBytesMax;
        slots.addTo(this.slots);
        slot = this.slots.nextSetBit(0);
    }

    /** @param old the key's previous row; null if it had none */
    void changed(int changedSlot, byte[] changedKey, byte @Nullable [] old) {
        if (slot < 0 || changedSlot < slot || !slots.get(changedSlot)) {
            return;
        }
        OldRows ofSlot = oldRows.computeIfAbsent(changedSlot, any -> new OldRows());
        if (ofSlot.byKey.putIfAbsent(changedKey, new OldRow(old)) == null) {
            long added = MemoryStore.heapBytesOf(changedKey, old == null ? NO_BYTES : old);
            ofSlot.heapBytes += added;
            heapBytes += added;
        }
        if (heapBytes > heapBytesMax) {
            invalidated = true;
            end();
        }
    }

    @Override
    public boolean isInvalidated() {
        return invalidated;
    }

    @Override
    public boolean next() {
        requireValid();
        row = null;
        while (row == null && slot >= 0) {
            OldRows old = oldRows.get(slot);
            byte[] live = nextKey(store.dataRows(slot));
            byte[] changed = nextKey(old == null ? null : old.byKey);
            key = live == null || changed != null && Arrays.compareUnsigned(changed, live) < 0
                    ? changed
                    : live;
            if (key != null) {
                row = find(slot, key);
            } else {
                leaveSlot();
            }
        }
        return row != null;
    }

    @Override
    public void skipTo(int first) {
        while (slot >= 0 && slot < first) {
            leaveSlot();
        }
    }

    private void leaveSlot() {
        OldRows old = oldRows.remove(slot);
        heapBytes -= old == null ? 0 : old.heapBytes;
        slot = slots.nextSetBit(slot + 1);
        key = null;
        row = null;
    }

    private byte @Nullable [] nextKey(@Nullable NavigableMap<byte[], ?> rows) {
        if (rows == null) {
            return null;
        }
        return key == null ? rows.ceilingKey(NO_BYTES) : rows.higherKey(key);
    }

    @Override
    public byte @Nullable [] find(int slotOfKey, byte[] wanted) {
        requireValid();
        OldRows ofSlot = oldRows.get(slotOfKey);
        OldRow old = ofSlot == null ? null : ofSlot.byKey.get(wanted);
        if (old != null) {
            return old.row;
        }
        NavigableMap<byte[], byte[]> live = store.dataRows(slotOfKey);
        return live == null ? null : live.get(wanted);
    }

    private void requireValid() {
        store.checkOpen();
        if (invalidated) {
            throw new IllegalStateException("the snapshot was invalidated");
        }
    }

    @Override
    public int slot() {
        byte[] unused = row();
        return slot;
    }

    @Override
    public byte[] key() {
        return current(key);
    }

    @Override
    public byte[] row() {
        return current(row);
    }

    private byte[] current(byte @Nullable [] part) {
        if (part == null) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return part;
    }

    private void end() {
        slot = -1;
        key = null;
        row = null;
        oldRows.clear();
    }

    @Override
    public void close() {
        end();
        store.closed(this);
    }
}
