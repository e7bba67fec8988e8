package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.replication.primary.PrimaryRole;

import java.util.List;

/** What an operation of the consistency group has read and written in one slot. */
public record SlotBuffer(PrimaryRole role, OperationRows rows) {
    static boolean isAnyWritten(List<SlotBuffer> slots) {
        for (int i = 0; i < slots.size(); i++) {
            if (slots.get(i).rows.count() > 0) {
                return true;
            }
        }
        return false;
    }
}
