package io.ringkv.node.core.storage.rows;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;

import org.jspecify.annotations.Nullable;

/** A cursor of the store that applies the deltas which its rows had when it was opened. */
class DeltaCursor implements RowCursor {
    private final RowCursor stored;
    final DeltaLog.View deltas;

    DeltaCursor(RowCursor stored, DeltaLog.View deltas) {
        this.stored = stored;
        this.deltas = deltas;
    }

    @Override
    public boolean next() {
        return stored.next();
    }

    @Override
    public int slot() {
        return stored.slot();
    }

    @Override
    public byte[] key() {
        return stored.key();
    }

    @Override
    public byte[] row() {
        return deltas.rowOf(stored.slot(), stored.key(), stored.row());
    }

    @Override
    public void close() {
        deltas.close();
        stored.close();
    }

    static final class Snapshot extends DeltaCursor implements RowSnapshot {
        private final RowSnapshot snapshot;

        Snapshot(RowSnapshot snapshot, DeltaLog.View deltas) {
            super(snapshot, deltas);
            this.snapshot = snapshot;
        }

        @Override
        public byte @Nullable [] find(int slot, byte[] key) {
            byte[] row = snapshot.find(slot, key);
            return row == null ? null : deltas.rowOf(slot, key, row);
        }

        @Override
        public void skipTo(int slot) {
            snapshot.skipTo(slot);
        }

        @Override
        public boolean isInvalidated() {
            return snapshot.isInvalidated();
        }
    }
}
