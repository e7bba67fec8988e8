package io.ringkv.redis.collection;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The id of a stream entry. Both parts are unsigned. */
public record StreamId(long ms, long sequence) implements Comparable<StreamId> {
    public static final StreamId MIN = new StreamId(0, 0);
    public static final StreamId MAX = new StreamId(-1, -1);

    static final int BYTES = 2 * Long.BYTES;

    /** Reads an id as a server writes it, with both numbers. */
    public static StreamId of(byte[] text) {
        String[] parts = new String(text, StandardCharsets.US_ASCII).split("-", 2);
        return new StreamId(Long.parseUnsignedLong(parts[0]), Long.parseUnsignedLong(parts[1]));
    }

    static StreamId read(ByteBuffer from) {
        return new StreamId(from.getLong(), from.getLong());
    }

    ByteBuffer writeTo(ByteBuffer to) {
        return to.putLong(ms).putLong(sequence);
    }

    /** Returns the next higher id. This must not be {@link #MAX}. */
    public StreamId next() {
        return new StreamId(sequence == -1 ? ms + 1 : ms, sequence + 1);
    }

    /** Returns the next lower id. This must not be {@link #MIN}. */
    public StreamId previous() {
        return new StreamId(sequence == 0 ? ms - 1 : ms, sequence - 1);
    }

    public boolean isAfter(StreamId other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(StreamId other) {
        int order = Long.compareUnsigned(ms, other.ms);
        return order == 0 ? Long.compareUnsigned(sequence, other.sequence) : order;
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(ms) + "-" + Long.toUnsignedString(sequence);
    }
}
