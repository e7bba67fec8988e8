package io.ringkv.redis.rdb;

import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.ClassicLayer;
import io.ringkv.redis.collection.bloom.FilterChunk;

import java.util.Iterator;

/** Encodes a Bloom filter for {@link FilterReader} and RedisBloom. */
final class FilterWriter {
    private static final byte[] ZEROS = new byte[RdbInput.PIECE_BYTES];

    private final RdbOutput body;
    private final Iterator<ClassicLayer> layers;
    private ClassicLayer layer;
    private long layerEnd;
    private long position;

    FilterWriter(RdbOutput body, ClassicHeader header) {
        this.body = body;
        integer(header.items());
        integer(header.layers().size());
        integer(header.options());
        integer(header.expansion());
        layers = header.layers().iterator();
        layer = beginLayer();
    }

    /** The chunks must be in order, and each within one of the header's layers. */
    void bits(FilterChunk chunk) {
        while (chunk.offset() >= layerEnd) {
            endLayer();
            layer = beginLayer();
        }
        if (chunk.offset() < position) {
            throw new IllegalArgumentException("the chunks of a Bloom filter are out of order");
        }
        zerosUpTo(chunk.offset());
        body.bytes(chunk.bytes());
        position += chunk.bytes().length;
    }

    void finish() {
        endLayer();
        while (layers.hasNext()) {
            layer = beginLayer();
            endLayer();
        }
        body.number(ModuleData.END);
    }

    private ClassicLayer beginLayer() {
        ClassicLayer next = layers.next();
        integer(next.capacity());
        floatingPoint(next.errorRate());
        integer(next.hashes());
        floatingPoint(next.bitsPerItem());
        integer(next.bits());
        integer(0);
        body.number(ModuleData.STRING).number(next.bytes());
        layerEnd += next.bytes();
        return next;
    }

    private void endLayer() {
        zerosUpTo(layerEnd);
        integer(layer.items());
    }

    private void zerosUpTo(long offset) {
        while (position < offset) {
            int count = (int) Math.min(ZEROS.length, offset - position);
            body.bytes(count == ZEROS.length ? ZEROS : new byte[count]);
            position += count;
        }
    }

    private void integer(long number) {
        body.number(ModuleData.UNSIGNED).number(number);
    }

    private void floatingPoint(double number) {
        body.number(ModuleData.DOUBLE).littleEndian(Double.doubleToLongBits(number), Long.BYTES);
    }
}
