package io.ringkv.redis.collection.bloom;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * All of a {@link ClassicFilter} but its bits. It is stored as the first chunk of Redis' {@code BF.SCANDUMP}, whose numbers
 * are little-endian.
 *
 * <pre>
 *   items 8 | layers 4 | options 4 | expansion 4 | layers
 *   layer: bytes 8 | bits 8 | items 8 | error rate 8 | bits per item 8 | hashes 4 | capacity 8 | zero 1
 * </pre>
 */
public record ClassicHeader(int options, int expansion, List<ClassicLayer> layers) {
    /** Hashes have 64 bits, and sizes are not rounded to a power of two. That is so since RedisBloom 2.2. */
    private static final int CURRENT_LAYOUT = 1 | 4;

    private static final int NO_SCALING = 8;
    private static final int FIXED_BYTES = Long.BYTES + 3 * Integer.BYTES;

    public static ClassicHeader of(long capacity, double errorRate, int expansion, boolean scales) {
        return new ClassicHeader(
                scales ? CURRENT_LAYOUT : CURRENT_LAYOUT | NO_SCALING,
                expansion,
                List.of(ClassicLayer.sized(capacity, scales ? errorRate / 2 : errorRate)));
    }

    /** Returns null unless the chunk is a valid header. */
    public static @Nullable ClassicHeader decode(byte[] chunk) {
        if (chunk.length < FIXED_BYTES) {
            return null;
        }
        ClassicHeader header = read(chunk);
        return header.isValid() && Arrays.equals(header.encode(), chunk) ? header : null;
    }

    static ClassicHeader read(byte[] stored) {
        ByteBuffer from = littleEndian(stored).position(Long.BYTES + Integer.BYTES);
        int options = from.getInt();
        int expansion = from.getInt();
        List<ClassicLayer> layers = new ArrayList<>();
        while (from.remaining() >= ClassicLayer.HEADER_BYTES
                && layers.size() < BloomFilter.LAYERS_MAX) {
            layers.add(ClassicLayer.read(from));
        }
        return new ClassicHeader(options, expansion, layers);
    }

    public byte[] encode() {
        byte[] encoded = new byte[FIXED_BYTES + layers.size() * ClassicLayer.HEADER_BYTES];
        ByteBuffer to = littleEndian(encoded);
        to.putLong(items()).putInt(layers.size()).putInt(options).putInt(expansion);
        layers.forEach(layer -> layer.write(to));
        return encoded;
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    public static boolean isCurrentLayout(long options) {
        return (options & ~NO_SCALING) == CURRENT_LAYOUT;
    }

    public boolean isValid() {
        return isCurrentLayout(options)
                && expansion >= (scales() ? 1 : 0)
                && !layers.isEmpty()
                && layers.stream().allMatch(ClassicLayer::isValid);
    }

    boolean scales() {
        return (options & NO_SCALING) == 0;
    }

    public long items() {
        long items = 0;
        for (ClassicLayer layer : layers) {
            items += layer.items();
        }
        return items;
    }

    /** Returns the length of all layers, which follow each other. */
    long bytes() {
        long bytes = 0;
        for (ClassicLayer layer : layers) {
            bytes += layer.bytes();
        }
        return bytes;
    }

    ClassicLayer newest() {
        return layers.get(layers.size() - 1);
    }

    /** Counts an item, in a new layer if the newest one is full. */
    ClassicHeader withOneMore() {
        List<ClassicLayer> changed = new ArrayList<>(layers);
        ClassicLayer newest = newest();
        if (newest.items() == newest.capacity()) {
            long capacity = (long)
                    Math.min(BloomFilter.CAPACITY_MAX, (double) newest.capacity() * expansion);
            changed.add(ClassicLayer.sized(capacity, newest.errorRate() / 2).withOneMore());
        } else {
            changed.set(layers.size() - 1, newest.withOneMore());
        }
        return new ClassicHeader(options, expansion, changed);
    }

    /** The offsets at which a layer starts and ends. */
    public record Bounds(long start, long end) {}

    /** Returns null for an offset outside all layers. */
    @Nullable
    Bounds layerAt(long offset) {
        long start = 0;
        for (ClassicLayer layer : layers) {
            if (offset >= start && offset < start + layer.bytes()) {
                return new Bounds(start, start + layer.bytes());
            }
            start += layer.bytes();
        }
        return null;
    }

    /** See {@link FilterChunk#split}. Leaves out a layer that was added after this header was dumped. */
    public void split(FilterChunk chunk, Consumer<FilterChunk> chunks) {
        Bounds layer = layerAt(chunk.offset());
        if (layer != null && chunk.bytes().length <= layer.end - chunk.offset()) {
            FilterChunk.split(layer.start, chunk.offset(), chunk.bytes(), chunks);
        }
    }

    /** Encodes the header without the bits per item, whose last digit depends on the logarithm function of the server. */
    public byte[] encodeForComparison() {
        List<ClassicLayer> comparable = layers.stream()
                .map(layer -> new ClassicLayer(
                        layer.capacity(),
                        layer.errorRate(),
                        0,
                        layer.hashes(),
                        layer.bytes(),
                        layer.items()))
                .toList();
        return new ClassicHeader(options, expansion, comparable).encode();
    }
}
