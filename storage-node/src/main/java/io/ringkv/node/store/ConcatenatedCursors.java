package io.ringkv.node.store;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Concatenates cursors that were all opened at the same moment. */
final class ConcatenatedCursors implements RowSnapshot {
    private final Deque<RowCursor> remaining;

    ConcatenatedCursors(List<RowCursor> cursors) {
        remaining = new ArrayDeque<>(cursors);
    }

    @Override
    public boolean next() {
        while (!remaining.isEmpty() && !remaining.element().next()) {
            remaining.remove().close();
        }
        return !remaining.isEmpty();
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

    private RowCursor current() {
        if (remaining.isEmpty()) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return remaining.element();
    }

    @Override
    public void close() {
        remaining.forEach(RowCursor::close);
        remaining.clear();
    }
}
