package io.ringkv.node.core;

import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.transfer.ChunkReader;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferReader;

import org.jspecify.annotations.Nullable;

/** Reads a chunk of a slot transfer in one call, which a node does in several steps. */
final class TestChunks {
    private TestChunks() {}

    static TransferChunk read(
            TransferReader reader,
            Slot slot,
            byte @Nullable [] after,
            @Nullable SyncedRange synced) {
        try (ChunkReader reading = reader.begin(slot, after, synced)) {
            while (!reading.done()) {
                reading.read(Integer.MAX_VALUE);
            }
            return reading.chunk();
        }
    }
}
