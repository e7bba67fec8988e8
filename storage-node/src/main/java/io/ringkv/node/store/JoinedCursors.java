package io.ringkv.node.store;

import io.ringkv.node.port.FrozenRows;
import io.ringkv.node.port.RowCursor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Concatenates cursors that were all opened at the same moment. */
final class JoinedCursors implements FrozenRows {
    private final Deque<RowCursor> left;

    JoinedCursors(List<RowCursor> cursors) {
        left = new ArrayDeque<>(cursors);
    }

    @Override
    public boolean next() {
        while (!left.isEmpty() && !left.element().next()) {
            left.remove().close();
        }
        return !left.isEmpty();
    }

    @Override
    public int slot() {
        return here().slot();
    }

    @Override
    public byte[] key() {
        return here().key();
    }

    @Override
    public byte[] row() {
        return here().row();
    }

    private RowCursor here() {
        if (left.isEmpty()) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return left.element();
    }

    @Override
    public void close() {
        left.forEach(RowCursor::close);
        left.clear();
    }
}
