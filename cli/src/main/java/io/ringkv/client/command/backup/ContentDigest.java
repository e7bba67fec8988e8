package io.ringkv.client.command.backup;

import io.ringkv.protocol.keys.ListedKey;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Counts keys, and computes a digest of them with their values and expiry times. The digest is a sum of hashes, so the
 * order of the keys does not matter.
 */
final class ContentDigest {
    private static final byte[] NO_VALUE = {};

    private final MessageDigest sha256 = Sha256.create();
    private long keys;
    private long high;
    private long low;

    void add(ListedKey entry) {
        byte[] value = entry.value();
        add(entry.key(), value == null ? NO_VALUE : value, entry.expiryMs());
    }

    void add(byte[] key, byte[] value, long expiryMs) {
        sha256.update(ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                .putInt(key.length)
                .putLong(expiryMs)
                .flip());
        sha256.update(key);
        ByteBuffer digest = ByteBuffer.wrap(sha256.digest(value));
        keys++;
        high += digest.getLong();
        low += digest.getLong();
    }

    long keys() {
        return keys;
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
