package io.ringkv.node.store.rocksdb;

import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.RowKeys;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;

/** Filters a cursor over all slots down to some of them. It seeks past the other slots, which may be the majority. */
final class SlotFilterCursor implements RowSnapshot {
    private final RocksDbCursor all;
    private final RocksDbCursor lookups;
    private final BitSet slots = new BitSet(SlotSet.SLOTS);
    private boolean isOnRow;

    /** The slot at which the next row is sought; -1 for the one after the current row. */
    private int skippedTo = -1;

    /** @param lookups a second cursor over the same rows, opened with no write in between */
    SlotFilterCursor(RocksDbCursor all, RocksDbCursor lookups, SlotSet slots) {
        this.all = all;
        this.lookups = lookups;
        slots.addTo(this.slots);
    }

    @Override
    public boolean next() {
        isOnRow = skippedTo < 0 ? all.next() : seek(skippedTo);
        skippedTo = -1;
        while (isOnRow && !slots.get(all.slot())) {
            isOnRow = seek(all.slot());
        }
        return isOnRow;
    }

    private boolean seek(int first) {
        int next = slots.nextSetBit(first);
        return next >= 0 && all.nextFrom(RowKeys.begin(RowSpace.DATA, next, null));
    }

    @Override
    public void skipTo(int slot) {
        skippedTo = slot;
    }

    @Override
    public byte @Nullable [] find(int slot, byte[] key) {
        byte[] stored = RowKeys.of(RowSpace.DATA, slot, key);
        return lookups.nextFrom(stored) && Arrays.equals(lookups.storedKey(), stored)
                ? lookups.row()
                : null;
    }

    @Override
    public int slot() {
        return current().slot();
    }

    @Override
    public byte[] key() {
        return current().key();
    }

    @Override
    public byte[] row() {
        return current().row();
    }

    private RocksDbCursor current() {
        if (!isOnRow) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return all;
    }

    @Override
    public void close() {
        all.close();
        lookups.close();
    }
}
