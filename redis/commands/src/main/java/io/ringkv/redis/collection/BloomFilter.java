package io.ringkv.redis.collection;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.EntryReader;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Tree;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * A scalable Bloom filter. When a {@link BloomLayer} is full, a larger one with half its error rate is added, so that
 * the sum of their rates stays below the requested one. A block without any set bit is not stored.
 *
 * <pre>
 *   tree 0:  nothing             -> "RKBF" | error rate 8 | expansion 4 | layers
 *   tree 1:  layer 2 | block 6   -> bits
 * </pre>
 */
public final class BloomFilter {
    public static final int LAYERS_MAX = 1_000;
    public static final int EXPANSION_MAX = 32_768;

    /** The expansion of a filter that does not grow. */
    public static final int NONSCALING = 0;

    /** The cursor of a dump's first chunk, which creates the filter. */
    public static final long HEADER_CURSOR = 1;

    private static final int MAGIC = 0x524B4246;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + Double.BYTES;
    private static final int BLOCK_NUMBER_BITS = 48;
    private static final int CHUNK_BLOCKS = 64;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    public enum Addition {
        ADDED,
        PRESENT,
        FULL
    }

    /** @param cursor the argument that gets the next chunk */
    public record Chunk(long cursor, byte[] bytes) {}

    private final Tree header;
    private final Tree blocks;
    private final List<BloomLayer> layers = new ArrayList<>();
    private double errorRate;
    private int expansion;

    public BloomFilter(Head head) {
        header = head.tree(0).neverPaged();
        blocks = head.tree(1);
        if (exists()) {
            readHeader(ByteBuffer.wrap(header.at(0).value()));
        }
    }

    private void readHeader(ByteBuffer stored) {
        errorRate = stored.position(Integer.BYTES).getDouble();
        expansion = stored.getInt();
        while (stored.hasRemaining()) {
            layers.add(BloomLayer.read(stored));
        }
    }

    private void writeHeader() {
        ByteBuffer stored = ByteBuffer.allocate(HEADER_BYTES + layers.size() * BloomLayer.BYTES);
        stored.putInt(MAGIC).putDouble(errorRate).putInt(expansion);
        layers.forEach(layer -> layer.write(stored));
        header.put(Entry.empty(), stored.array());
    }

    public boolean exists() {
        return header.size() > 0;
    }

    public void create(long capacity, double rate, int growth) {
        errorRate = rate;
        expansion = growth;
        addLayer(capacity);
        writeHeader();
    }

    private void addLayer(long capacity) {
        layers.add(BloomLayer.sized(
                capacity,
                expansion == NONSCALING ? errorRate : Math.scalb(errorRate, -1 - layers.size())));
    }

    public int expansion() {
        return expansion;
    }

    public List<BloomLayer> layers() {
        return Collections.unmodifiableList(layers);
    }

    public boolean contains(byte[] item) {
        return contains(hash(item));
    }

    private static HashValue128 hash(byte[] item) {
        return Hashing.xxh3_128().hashBytesTo128Bits(item);
    }

    private boolean contains(HashValue128 hash) {
        // The newest layer is the largest.
        for (int layer = layers.size() - 1; layer >= 0; layer--) {
            ByteBuffer block = blocks.get(blockKey(hash, layer), EntryReader.VALUE_IN_PLACE);
            boolean hasAll = block != null;
            for (int i = 0; block != null && hasAll && i < layers.get(layer).hashes(); i++) {
                int bit = bit(hash, layer, i, block.remaining());
                hasAll =
                        (block.get(block.position() + bit / Byte.SIZE) & 1 << bit % Byte.SIZE) != 0;
            }
            if (hasAll) {
                return true;
            }
        }
        return false;
    }

    public Addition add(byte[] item) {
        HashValue128 hash = hash(item);
        if (contains(hash)) {
            return Addition.PRESENT;
        }
        BloomLayer newest = layers.get(layers.size() - 1);
        if (newest.items() == newest.capacity()) {
            if (expansion == NONSCALING || layers.size() == LAYERS_MAX) {
                return Addition.FULL;
            }
            addLayer(Math.min(BloomLayer.CAPACITY_MAX, newest.capacity() * expansion));
        }
        int number = layers.size() - 1;
        BloomLayer layer = layers.get(number);
        byte[] key = blockKey(hash, number);
        byte[] stored = blocks.get(key);
        byte[] block = stored == null ? new byte[layer.blockBytes()] : stored;
        for (int i = 0; i < layer.hashes(); i++) {
            int bit = bit(hash, number, i, block.length);
            block[bit / Byte.SIZE] |= (byte) (1 << bit % Byte.SIZE);
        }
        blocks.put(key, block);
        layers.set(number, layer.withOneMore());
        writeHeader();
        return Addition.ADDED;
    }

    private byte[] blockKey(HashValue128 hash, int layer) {
        long block = Long.remainderUnsigned(
                mix(hash.getMostSignificantBits(), layer), layers.get(layer).blocks());
        return key((long) layer << BLOCK_NUMBER_BITS | block);
    }

    private static byte[] key(long position) {
        return ByteBuffer.allocate(Long.BYTES).putLong(position).array();
    }

    private static int bit(HashValue128 hash, int layer, int i, int blockBytes) {
        long random = mix(hash.getLeastSignificantBits(), layer * BloomLayer.HASHES_MAX + i)
                >>> Integer.SIZE;
        return (int) (random * blockBytes * Byte.SIZE >>> Integer.SIZE);
    }

    /** Returns the n-th number of SplitMix64. Stored filters depend on it. */
    private static long mix(long seed, int n) {
        long x = seed + (n + 1) * GOLDEN_RATIO;
        x = (x ^ x >>> 30) * 0xBF58476D1CE4E5B9L;
        x = (x ^ x >>> 27) * 0x94D049BB133111EBL;
        return x ^ x >>> 31;
    }

    /**
     * Returns the header for the cursor 0, then blocks as {@code key 8 | length 2 | bits}, and at last the cursor 0.
     * Another cursor is 1 more than the first key that has not been returned.
     */
    public Chunk dump(long cursor) {
        if (cursor == 0) {
            return new Chunk(HEADER_CURSOR, header.at(0).value());
        }
        long from = blocks.rank(key(cursor - 1));
        long to = Math.min(blocks.size(), from + CHUNK_BLOCKS);
        ByteBuffer chunk = ByteBuffer.allocate(
                (int) (to - from) * (Long.BYTES + Short.BYTES + BloomLayer.BLOCK_BYTES_MAX));
        long next = 0;
        for (Entry block : blocks.range(from, to, false)) {
            chunk.put(block.key()).putShort((short) block.value().length).put(block.value());
            next = Bytes.getLong(block.key(), 0) + 2;
        }
        return new Chunk(next, Arrays.copyOf(chunk.array(), chunk.position()));
    }

    /** Creates the filter from the first chunk of a dump. Returns false if it is no such chunk. */
    public boolean loadHeader(byte[] chunk) {
        int layerBytes = chunk.length - HEADER_BYTES;
        if (layerBytes <= 0
                || layerBytes % BloomLayer.BYTES != 0
                || layerBytes / BloomLayer.BYTES > LAYERS_MAX
                || ByteBuffer.wrap(chunk).getInt() != MAGIC) {
            return false;
        }
        readHeader(ByteBuffer.wrap(chunk));
        writeHeader();
        return errorRate > 0
                && errorRate < 1
                && expansion >= 0
                && expansion <= EXPANSION_MAX
                && layers.stream().allMatch(BloomLayer::isValid);
    }

    /** Returns false if the chunk does not fit the filter. Layers that were added during the dump are skipped. */
    public boolean loadBlocks(byte[] chunk) {
        ByteBuffer from = ByteBuffer.wrap(chunk);
        while (from.remaining() > Long.BYTES + Short.BYTES) {
            long position = from.getLong();
            int length = Short.toUnsignedInt(from.getShort());
            if (length > from.remaining() || position >>> BLOCK_NUMBER_BITS >= LAYERS_MAX) {
                return false;
            }
            byte[] block = new byte[length];
            from.get(block);
            int number = (int) (position >>> BLOCK_NUMBER_BITS);
            if (number < layers.size()) {
                BloomLayer layer = layers.get(number);
                if (length != layer.blockBytes()
                        || (position & (1L << BLOCK_NUMBER_BITS) - 1) >= layer.blocks()) {
                    return false;
                }
                blocks.put(key(position), block);
            }
        }
        return !from.hasRemaining();
    }
}
