package io.ringkv.node.store.rocksdb;

import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.RowKeys;
import io.ringkv.protocol.view.SlotSet;

import java.util.BitSet;

/** Filters a cursor over all slots down to some of them. It seeks past the other slots, which may be the majority. */
final class SlotFilterCursor implements RowSnapshot {
    private final RocksDbCursor all;
    private final BitSet slots = new BitSet(SlotSet.SLOTS);
    private boolean isOnRow;

    SlotFilterCursor(RocksDbCursor all, SlotSet slots) {
        this.all = all;
        slots.addTo(this.slots);
    }

    @Override
    public boolean next() {
        isOnRow = all.next();
        while (isOnRow && !slots.get(all.slot())) {
            int next = slots.nextSetBit(all.slot());
            isOnRow = next >= 0 && all.nextFrom(RowKeys.begin(RowSpace.DATA, next, null));
        }
        return isOnRow;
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
    }
}
