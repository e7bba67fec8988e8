package io.ringkv.node.store.log.index;

import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.Records;

/**
 * A reference to a key in some array, with its row space, slot and hash. It is reused, so that the hot path allocates
 * no objects.
 */
public final class KeyRef {
    private static final long FIRST = 0xA0761D6478BD642FL;
    private static final long SECOND = 0xE7037ED1A0B428DBL;

    private final long seed;
    public byte[] bytes = {};
    public int from;
    public int length;
    public int space;
    public int slot;
    public long hash;

    /** @param seed differs between stores, so that an attacker cannot choose colliding keys */
    public KeyRef(long seed) {
        this.seed = seed;
    }

    public KeyRef set(int space, int slot, byte[] bytes) {
        return set(space, slot, bytes, 0, bytes.length);
    }

    public KeyRef set(int space, int slot, byte[] bytes, int from, int length) {
        point(space, slot, bytes, from, length);
        hash = hash();
        return this;
    }

    private void point(int space, int slot, byte[] bytes, int from, int length) {
        this.bytes = bytes;
        this.from = from;
        this.length = length;
        this.space = space;
        this.slot = slot;
    }

    /** Points at the key of a log record. */
    public KeyRef set(byte[] data, int record) {
        set(data, record, 0).hash = hash();
        return this;
    }

    /** Points at the key of a log record, whose hash is known. */
    public KeyRef set(byte[] data, int record, long known) {
        point(
                Records.space(data, record),
                Records.slot(data, record),
                data,
                record + Records.HEADER_BYTES,
                Records.keyLength(data, record));
        hash = known;
        return this;
    }

    private long hash() {
        long mixed = seed ^ (long) length << 8 ^ space;
        int at = from;
        int end = from + length;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            mixed = fold(mixed ^ LittleEndian.getLong(bytes, at), FIRST);
        }
        long rest = 0;
        for (; at < end; at++) {
            rest = rest << 8 | bytes[at] & 0xff;
        }
        return fold(mixed ^ rest, SECOND);
    }

    /** Multiplies to 128 bits and joins both halves, as wyhash does. */
    private static long fold(long a, long b) {
        return a * b ^ Math.multiplyHigh(a, b);
    }
}
