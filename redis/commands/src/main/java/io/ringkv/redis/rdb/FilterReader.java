package io.ringkv.redis.rdb;

import io.ringkv.model.value.Extent;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.ClassicLayer;
import io.ringkv.redis.collection.bloom.FilterChunk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a Bloom filter of RedisBloom.
 *
 * <pre>
 *   items | number of layers | options | expansion | layers
 *   layer: capacity | error rate | hashes | bits per item | number of bits | zero | bits | items
 * </pre>
 */
final class FilterReader {
    static final int VERSION = 4;

    /** The pieces of a string have 32-bit offsets. */
    private static final long LAYER_BYTES_MAX = 2_047L << 20;

    private static final String PART = "a Bloom filter";

    private final ModuleData data;
    private final ValueSink sink;
    private long layerStart;
    private long layerBytes;

    FilterReader(ModuleData data, ValueSink sink) {
        this.data = data;
        this.sink = sink;
    }

    void read() throws IOException, UnsupportedValueException {
        require(data.version() == VERSION, "of a RedisBloom before 2.2, or in an unknown encoding");
        // The items of all layers.
        data.integer();
        long count = data.integer();
        long options = data.integer();
        long expansion = data.integer();
        require(ClassicHeader.isCurrentLayout(options), "of a RedisBloom before 2.2");
        require(count <= BloomFilter.LAYERS_MAX, "of over " + BloomFilter.LAYERS_MAX + " layers");
        List<ClassicLayer> layers = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            layers.add(layer());
        }
        ClassicHeader header = new ClassicHeader((int) options, (int) expansion, layers);
        RdbException.require(header.isValid(), PART);
        sink.filterHeader(header);
    }

    private ClassicLayer layer() throws IOException, UnsupportedValueException {
        long capacity = data.integer();
        double errorRate = data.floatingPoint();
        long hashes = data.integer();
        double bitsPerItem = data.floatingPoint();
        long bits = data.integer();
        RdbException.require(data.integer() == 0 && bits > 0, PART);
        require(
                bits / Byte.SIZE <= LAYER_BYTES_MAX,
                "with a layer above " + (LAYER_BYTES_MAX >> 20) + " MiB");
        layerStart += layerBytes;
        layerBytes = 0;
        byte[] unread = data.atString()
                .string(0, length -> length * Byte.SIZE == bits ? pieces(length) : null);
        RdbException.require(unread == null && layerBytes > 0, PART);
        return new ClassicLayer(
                capacity, errorRate, bitsPerItem, (int) hashes, layerBytes, data.integer());
    }

    private Consumer<Extent> pieces(long length) {
        layerBytes = length;
        return piece -> FilterChunk.split(
                layerStart, layerStart + piece.offset(), piece.bytes(), sink::filterBits);
    }

    private static void require(boolean isSupported, String otherwise)
            throws UnsupportedValueException {
        if (!isSupported) {
            throw new UnsupportedValueException(PART + " " + otherwise);
        }
    }
}
