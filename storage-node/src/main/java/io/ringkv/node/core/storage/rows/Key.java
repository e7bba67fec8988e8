package io.ringkv.node.core.storage.rows;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;

import io.ringkv.hashing.Slots;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * A user's key with its slot and its 64-bit hash, computed once and used by the row cache and the digest. In database 0 the hash is
 * the XXH3 of the key. The same bytes in two databases have different hashes, and so are not equal.
 */
public final class Key {
    private static final Hasher64 XXH3 = Hashing.xxh3_64();
    private static final long DATABASE_SALT = 0x9E3779B97F4A7C15L;

    private final int slot;
    private final byte[] bytes;
    private final long hash;

    public Key(int slot, byte[] bytes) {
        this.slot = slot;
        this.bytes = bytes;
        this.hash = XXH3.hashBytesToLong(bytes) + Slots.databaseOf(slot) * DATABASE_SALT;
    }

    public int slot() {
        return slot;
    }

    public byte[] bytes() {
        return bytes;
    }

    public long hash() {
        return hash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key key && hash == key.hash && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return (int) (hash ^ hash >>> 32);
    }
}
