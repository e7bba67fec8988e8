package io.ringkv.redis.collection.bloom.legacy;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.collection.bloom.SparseBits;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.EntryReader;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The layout of format 4, which Redis cannot read. All bits of an item are in one block of a layer. A block without any set
 * bit is not stored.
 *
 * <pre>
 *   tree 0:  nothing             -> "RKBF" | error rate 8 | expansion 4 | layers
 *   tree 1:  layer 2 | block 6   -> bits
 * </pre>
 */
public final class BlockedFilter implements BloomFilter {
    private static final int MAGIC = 0x524B4246;
    private static final int HEADER_BYTES = 2 * Integer.BYTES + Double.BYTES;
    private static final int BLOCK_NUMBER_BITS = 48;
    private static final int CHUNK_BLOCKS = 64;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private record Header(double errorRate, int expansion, List<BlockedLayer> layers) {
        static Header read(byte[] chunk) {
            ByteBuffer from = ByteBuffer.wrap(chunk).position(Integer.BYTES);
            Header header = new Header(from.getDouble(), from.getInt(), new ArrayList<>());
            while (from.hasRemaining()) {
                header.layers.add(BlockedLayer.read(from));
            }
            return header;
        }
    }

    private final Tree header;
    private final Tree blocks;
    private final List<BlockedLayer> layers;
    private final double errorRate;
    private final int expansion;

    private BlockedFilter(Head head, Header fields) {
        header = head.tree(0).neverPaged();
        blocks = head.tree(1);
        layers = fields.layers;
        errorRate = fields.errorRate;
        expansion = fields.expansion;
    }

    /** Returns null if the head has no filter of this layout. */
    public static @Nullable BlockedFilter open(Head head) {
        byte[] stored = head.tree(0).get(Entry.empty());
        return stored == null ? null : new BlockedFilter(head, Header.read(stored));
    }

    private void writeHeader() {
        ByteBuffer stored = ByteBuffer.allocate(HEADER_BYTES + layers.size() * BlockedLayer.BYTES);
        stored.putInt(MAGIC).putDouble(errorRate).putInt(expansion);
        layers.forEach(layer -> layer.write(stored));
        header.put(Entry.empty(), stored.array());
    }

    private void addLayer(long capacity) {
        layers.add(BlockedLayer.sized(
                capacity,
                expansion == NONSCALING ? errorRate : Math.scalb(errorRate, -1 - layers.size())));
    }

    @Override
    public int expansion() {
        return expansion;
    }

    @Override
    public List<BlockedLayer> layers() {
        return Collections.unmodifiableList(layers);
    }

    @Override
    public long bytes() {
        return layers.stream().mapToLong(BlockedLayer::bytes).sum();
    }

    @Override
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

    @Override
    public Addition add(byte[] item) {
        HashValue128 hash = hash(item);
        if (contains(hash)) {
            return Addition.PRESENT;
        }
        BlockedLayer newest = layers.get(layers.size() - 1);
        if (newest.items() == newest.capacity()) {
            if (expansion == NONSCALING || layers.size() == LAYERS_MAX) {
                return Addition.FULL;
            }
            addLayer(Math.min(CAPACITY_MAX, newest.capacity() * expansion));
        }
        int number = layers.size() - 1;
        BlockedLayer layer = layers.get(number);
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
        return SparseBits.key((long) layer << BLOCK_NUMBER_BITS | block);
    }

    private static int bit(HashValue128 hash, int layer, int i, int blockBytes) {
        long random = mix(hash.getLeastSignificantBits(), layer * BlockedLayer.HASHES_MAX + i)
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
     * The chunks after the header have blocks as {@code key 8 | length 2 | bits}. Their cursor is 1 more than the first key
     * that has not been returned.
     */
    @Override
    public FilterChunk dump(long cursor) {
        if (cursor == 0) {
            return new FilterChunk(FilterChunk.HEADER_CURSOR, header.at(0).value());
        }
        long from = blocks.rank(SparseBits.key(cursor - 1));
        long to = Math.min(blocks.size(), from + CHUNK_BLOCKS);
        ByteBuffer chunk = ByteBuffer.allocate(
                (int) (to - from) * (Long.BYTES + Short.BYTES + BlockedLayer.BLOCK_BYTES_MAX));
        long next = 0;
        for (Entry block : blocks.range(from, to, false)) {
            chunk.put(block.key()).putShort((short) block.value().length).put(block.value());
            next = Bytes.getLong(block.key(), 0) + 2;
        }
        return new FilterChunk(next, Arrays.copyOf(chunk.array(), chunk.position()));
    }

    public static boolean isHeader(byte[] chunk) {
        int layerBytes = chunk.length - HEADER_BYTES;
        if (layerBytes <= 0
                || layerBytes % BlockedLayer.BYTES != 0
                || layerBytes / BlockedLayer.BYTES > LAYERS_MAX
                || Bytes.getInt(chunk, 0) != MAGIC) {
            return false;
        }
        Header fields = Header.read(chunk);
        return fields.errorRate > 0
                && fields.errorRate < 1
                && fields.expansion >= 0
                && fields.expansion <= EXPANSION_MAX
                && fields.layers.stream().allMatch(BlockedLayer::isValid);
    }

    public static void loadHeader(Head head, byte[] chunk) {
        new BlockedFilter(head, Header.read(chunk)).writeHeader();
    }

    @Override
    public boolean loadBits(FilterChunk chunk) {
        ByteBuffer from = ByteBuffer.wrap(chunk.bytes());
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
                BlockedLayer layer = layers.get(number);
                if (length != layer.blockBytes()
                        || (position & (1L << BLOCK_NUMBER_BITS) - 1) >= layer.blocks()) {
                    return false;
                }
                blocks.put(SparseBits.key(position), block);
            }
        }
        return !from.hasRemaining();
    }
}
