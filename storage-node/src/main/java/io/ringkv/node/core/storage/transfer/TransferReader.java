package io.ringkv.node.core.storage.transfer;

import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;

import org.jspecify.annotations.Nullable;

/**
 * Reads a slot in chunks, for a slot transfer. Each chunk has a few complete keys, or a single key whatever its size.
 */
public final class TransferReader {
    /**
     * The mode of {@code FETCH_SLOT} in which the reply has the whole slot in one chunk, unless the slot is large.
     */
    public static final String SINGLE_CHUNK = "whole";

    private final Rows rows;
    private final ChunkLimits limits;
    private final ChunkLimits singleChunkLimits;

    public TransferReader(Rows rows, int chunkBytes, int singleChunkBytes) {
        this.rows = rows;
        this.limits = ChunkLimits.of(chunkBytes);
        this.singleChunkLimits = limits.withBytes(singleChunkBytes);
    }

    /**
     * Starts reading the chunk after the given key. A chunk that starts in the replica's synced range also ends there.
     *
     * @param after null for the first chunk
     * @param synced the range for which only newer keys are sent; null to send all keys
     */
    public ChunkReader begin(Slot slot, byte @Nullable [] after, @Nullable SyncedRange synced) {
        return begin(slot, after, synced, limits);
    }

    /** Starts reading a chunk with the whole slot, unless the slot is large (rule G3). */
    public ChunkReader beginSingleChunk(Slot slot, @Nullable SyncedRange synced) {
        return begin(slot, null, synced, singleChunkLimits);
    }

    private ChunkReader begin(
            Slot slot, byte @Nullable [] after, @Nullable SyncedRange synced, ChunkLimits max) {
        SyncedRange within = synced != null && synced.continuesAfter(after) ? synced : null;
        return new ChunkReader(rows, slot, after, within, max);
    }
}
