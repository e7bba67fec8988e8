package io.ringkv.protocol.value;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/** Writes a part of a value, for the verb {@code APPEND} and for Redis' {@code APPEND} and {@code SETRANGE}. */
public final class ValueRange {
    private ValueRange() {}

    /** Returns a copy with the bytes at the offset, padded with zeros; null if it would be longer than the limit. */
    public static byte @Nullable [] overwrite(
            byte[] value, long offset, byte[] bytes, int lengthMax) {
        if (offset > lengthMax - bytes.length) {
            return null;
        }
        byte[] result = Arrays.copyOf(value, Math.max(value.length, (int) offset + bytes.length));
        System.arraycopy(bytes, 0, result, (int) offset, bytes.length);
        return result;
    }
}
