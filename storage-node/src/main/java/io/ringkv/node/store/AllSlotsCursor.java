package io.ringkv.node.store;

import io.ringkv.node.port.RowCursor;

import org.jspecify.annotations.Nullable;

import java.util.function.IntFunction;

/** Joins the cursors of all slots into one. */
public final class AllSlotsCursor implements RowCursor {
    private final IntFunction<@Nullable RowCursor> open;
    private int nextSlot;
    private @Nullable RowCursor current;

    /** @param open returns the cursor of one slot, or null if the slot has no rows */
    public AllSlotsCursor(IntFunction<@Nullable RowCursor> open) {
        this.open = open;
    }

    @Override
    public boolean next() {
        while (current == null || !current.next()) {
            close();
            if (nextSlot == RowKeys.SLOTS) {
                return false;
            }
            current = open.apply(nextSlot++);
        }
        return true;
    }

    @Override
    public int slot() {
        return positioned().slot();
    }

    @Override
    public byte[] key() {
        return positioned().key();
    }

    @Override
    public byte[] row() {
        return positioned().row();
    }

    private RowCursor positioned() {
        if (current == null) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return current;
    }

    @Override
    public void close() {
        if (current != null) {
            current.close();
            current = null;
        }
    }
}
