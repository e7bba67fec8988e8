package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.replication.primary.PrimaryRole;

/** What an operation of the consistency group has read and written in one slot. */
public record SlotBuffer(PrimaryRole role, OperationRows rows) {}
