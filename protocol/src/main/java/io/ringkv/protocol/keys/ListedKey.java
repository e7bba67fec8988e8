package io.ringkv.protocol.keys;

import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * A key that a scan found, with its value if the scan asked for values.
 *
 * @param version {@link Version#NONE} without a value
 * @param expiryMs when the key expires, or {@link Row#NEVER}
 */
public record ListedKey(byte[] key, Version version, long expiryMs, byte @Nullable [] value) {
    public static ListedKey of(byte[] key) {
        return new ListedKey(key, Version.NONE, Row.NEVER, null);
    }

    public static ListedKey of(byte[] key, Row row) {
        return new ListedKey(key, row.version(), row.expiryMs(), row.value());
    }

    /** Returns the combined length of the key and its value. */
    public int bytes() {
        return key.length + (value == null ? 0 : value.length);
    }
}
