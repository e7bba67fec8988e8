package io.ringkv.protocol.keys;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * A key that a scan found. If the scan asked for values, it has its version, expiry and type, and a string also has its
 * value, unless it is longer than the nodes' {@code --max-value-bytes}.
 *
 * @param version {@link Version#NONE} in a scan without values
 * @param expiryMs when the key expires, or {@link #NEVER}
 * @param type null in a scan without values
 */
public record ListedKey(
        byte[] key,
        Version version,
        long expiryMs,
        byte @Nullable [] value,
        @Nullable ValueType type) {
    public static final long NEVER = 0;

    /** A string, or a key without details. */
    public ListedKey(byte[] key, Version version, long expiryMs, byte @Nullable [] value) {
        this(key, version, expiryMs, value, value == null ? null : ValueType.STRING);
    }

    /** Returns a key without a version, expiry or value. */
    public static ListedKey of(byte[] key) {
        return new ListedKey(key, Version.NONE, NEVER, null);
    }

    /** Returns the type of a key that must be read in parts; null if it has its value, and in a scan without values. */
    public @Nullable ValueType collectionType() {
        return value == null ? type : null;
    }

    /** Returns the combined length of the key and its value. */
    public int bytes() {
        return key.length + (value == null ? 0 : value.length);
    }
}
