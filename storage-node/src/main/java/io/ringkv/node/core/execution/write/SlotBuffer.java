package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.node.core.replication.primary.PrimaryRole;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What an operation has read and written in one slot. */
final class SlotBuffer {
    final OperationRows rows;
    final PrimaryRole role;
    final int slot;

    @Nullable
    SlotBuffer nextInBucket;

    /** Null until a command needs the slot's pages, which a flat string does not. */
    @Nullable
    RowKeyStore pages;

    /** The slot's part of {@link OtherBuffers#size}. */
    WriteSize counted = WriteSize.NONE;

    /** Whether that part may be out of date. */
    boolean isTouched;

    SlotBuffer(PrimaryRole role, OperationRows rows) {
        this.role = role;
        this.slot = role.slotNumber();
        this.rows = rows;
    }

    static boolean isAnyWritten(List<SlotBuffer> slots) {
        for (int i = 0; i < slots.size(); i++) {
            if (slots.get(i).rows.count() > 0) {
                return true;
            }
        }
        return false;
    }
}
