package io.ringkv.model.value;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Austin Appleby's MurmurHash64A, on which Redis' HyperLogLogs and Bloom filters depend. */
public final class Murmur64 {
    private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;

    private Murmur64() {}

    public static long hash(byte[] bytes, long seed) {
        ByteBuffer input = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long hash = seed ^ bytes.length * MULTIPLIER;
        while (input.remaining() >= Long.BYTES) {
            long word = input.getLong() * MULTIPLIER;
            hash = (hash ^ (word ^ word >>> 47) * MULTIPLIER) * MULTIPLIER;
        }
        if (input.hasRemaining()) {
            for (int shift = 0; input.hasRemaining(); shift += Byte.SIZE) {
                hash ^= (input.get() & 0xffL) << shift;
            }
            hash *= MULTIPLIER;
        }
        hash = (hash ^ hash >>> 47) * MULTIPLIER;
        return hash ^ hash >>> 47;
    }
}
