package io.ringkv.redis.collection.bloom;

import io.ringkv.model.value.Murmur64;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A filter with the bits that Redis would set, so that it can move in both directions. The bits of an item are spread over
 * its whole layer.
 *
 * <pre>
 *   tree 0:  1        -> {@link ClassicHeader}
 *   tree 1:  block 8  -> the bits of all layers, as {@link SparseBits}
 * </pre>
 */
public final class ClassicFilter implements BloomFilter {
    private static final byte[] HEADER_KEY = {1};
    private static final long SEED = 0xc6a4a7935bd1e995L;

    /** What Redis counts besides the bits. */
    private static final int FILTER_BYTES = 32;

    private static final int LAYER_BYTES = 64;

    /** The positions of an item's bits, by the double hashing of Kirsch and Mitzenmacher. */
    private record Probes(long first, long step) {
        static Probes of(byte[] item) {
            long first = Murmur64.hash(item, SEED);
            return new Probes(first, Murmur64.hash(item, first));
        }

        long bit(int i, ClassicLayer layer, long layerStart) {
            return layerStart * Byte.SIZE + Long.remainderUnsigned(first + i * step, layer.bits());
        }
    }

    private final Tree headerTree;
    private final SparseBits bits;
    private ClassicHeader header;

    private ClassicFilter(Head head, ClassicHeader header) {
        this.headerTree = head.tree(0).neverPaged();
        this.bits = new SparseBits(head.tree(1));
        this.header = header;
    }

    /** Returns null if the head has no filter of this layout. */
    public static @Nullable ClassicFilter open(Head head) {
        byte[] stored = head.tree(0).get(HEADER_KEY);
        return stored == null ? null : new ClassicFilter(head, ClassicHeader.read(stored));
    }

    /** The head must not have a header. It may have the result of {@link #loadBits(Head, FilterChunk)}. */
    public static ClassicFilter create(Head head, ClassicHeader header) {
        ClassicFilter filter = new ClassicFilter(head, header);
        filter.writeHeader();
        return filter;
    }

    private void writeHeader() {
        headerTree.put(HEADER_KEY, header.encode());
    }

    public ClassicHeader header() {
        return header;
    }

    @Override
    public List<ClassicLayer> layers() {
        return header.layers();
    }

    @Override
    public int expansion() {
        return header.scales() ? header.expansion() : NONSCALING;
    }

    @Override
    public long bytes() {
        return FILTER_BYTES + (long) LAYER_BYTES * layers().size() + header.bytes();
    }

    @Override
    public boolean contains(byte[] item) {
        return contains(Probes.of(item));
    }

    private boolean contains(Probes probes) {
        long start = header.bytes();
        // The newest layer is the largest.
        for (int number = layers().size() - 1; number >= 0; number--) {
            ClassicLayer layer = layers().get(number);
            start -= layer.bytes();
            int found = 0;
            while (found < layer.hashes() && bits.get(probes.bit(found, layer, start))) {
                found++;
            }
            if (found == layer.hashes()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Addition add(byte[] item) {
        Probes probes = Probes.of(item);
        if (contains(probes)) {
            return Addition.PRESENT;
        }
        if (header.newest().items() == header.newest().capacity()
                && (!header.scales() || layers().size() == LAYERS_MAX)) {
            return Addition.FULL;
        }
        header = header.withOneMore();
        writeHeader();
        ClassicLayer layer = header.newest();
        long end = header.bytes();
        long[] positions = new long[layer.hashes()];
        Arrays.setAll(positions, i -> probes.bit(i, layer, end - layer.bytes()));
        Arrays.sort(positions);
        bits.set(positions, end);
        return Addition.ADDED;
    }

    /** Unlike Redis, this leaves out ranges of zeros. Redis loads the chunks all the same. */
    @Override
    public FilterChunk dump(long cursor) {
        if (cursor == 0) {
            return new FilterChunk(FilterChunk.HEADER_CURSOR, header.encode());
        }
        long from = bits.firstSetByte(cursor - 1);
        ClassicHeader.Bounds layer = header.layerAt(from);
        if (layer == null) {
            return FilterChunk.END;
        }
        long to = from - (from - layer.start()) % FilterChunk.BYTES_MAX + FilterChunk.BYTES_MAX;
        List<FilterChunk> only = new ArrayList<>(1);
        FilterChunk.split(
                layer.start(), from, bits.read(from, Math.min(to, layer.end())), only::add);
        return only.get(0);
    }

    @Override
    public boolean loadBits(FilterChunk chunk) {
        if (chunk.cursor() <= chunk.bytes().length) {
            return false;
        }
        ClassicHeader.Bounds layer = header.layerAt(chunk.offset());
        if (layer == null) {
            return header.scales();
        }
        if (chunk.bytes().length > layer.end() - chunk.offset()) {
            return false;
        }
        bits.write(chunk.offset(), chunk.bytes());
        return true;
    }

    /** Writes bits before the header is known, which is the order of RDB. */
    public static void loadBits(Head head, FilterChunk chunk) {
        new SparseBits(head.tree(1)).write(chunk.offset(), chunk.bytes());
    }
}
