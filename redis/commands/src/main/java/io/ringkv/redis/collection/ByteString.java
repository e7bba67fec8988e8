package io.ringkv.redis.collection;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * A client's bytes as the key of a hash map. A map searches keys with equal hashes one by one, unless their own class is
 * comparable. That of a {@code ByteBuffer} is not, so chosen names would take quadratic time.
 */
public record ByteString(byte[] bytes) implements Comparable<ByteString> {
    @Override
    public int compareTo(ByteString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ByteString that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
