package io.ringkv.node.core.storage.transfer;

/**
 * Where a chunk ends. The receiver applies a chunk within one event loop turn.
 *
 * @param keys the keys in the chunk; as many again may be added that were written while it was read
 * @param keysSeen the keys in the chunk's range, of which an incremental chunk has only the newer ones
 */
record ChunkLimits(int bytes, int keys, int keysSeen) {
    /** Applying a key costs at least as much as this many bytes. */
    static final int BYTES_PER_KEY = 256;

    private static final int SEEN_PER_KEY = 8;

    /** The default chunk of 256 KiB has up to 1,024 keys, out of 8,192. */
    static ChunkLimits of(int chunkBytes) {
        int keys = Math.max(1, chunkBytes / BYTES_PER_KEY);
        return new ChunkLimits(chunkBytes, keys, SEEN_PER_KEY * keys);
    }

    ChunkLimits withBytes(int bytesMax) {
        return new ChunkLimits(bytesMax, keys, keysSeen);
    }
}
