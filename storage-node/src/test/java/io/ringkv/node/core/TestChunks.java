package io.ringkv.node.core;

import io.ringkv.node.core.copy.CopiedPart;
import io.ringkv.node.core.copy.CopyChunk;
import io.ringkv.node.core.copy.CopyReader;
import io.ringkv.node.core.copy.PieceReading;
import io.ringkv.node.core.slot.Slot;

import org.jspecify.annotations.Nullable;

/** Reads a chunk of a slot transfer in one call, which a node does in several steps. */
final class TestChunks {
    private TestChunks() {}

    static CopyChunk read(
            CopyReader reader, Slot slot, byte @Nullable [] after, @Nullable CopiedPart synced) {
        try (PieceReading reading = reader.begin(slot, after, synced)) {
            while (!reading.done()) {
                reading.read(Integer.MAX_VALUE);
            }
            return reading.piece();
        }
    }
}
