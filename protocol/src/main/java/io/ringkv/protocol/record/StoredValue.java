package io.ringkv.protocol.record;

import java.util.Objects;

/**
 * What a row holds for a key.
 *
 * @param bytes a flat string, or the head of a paged string or a collection
 * @param hasPages whether the head refers to pages, which must be freed when the value is deleted or replaced
 */
public record StoredValue(ValueType type, byte[] bytes, boolean hasPages) {
    public static StoredValue ofString(byte[] bytes) {
        return new StoredValue(ValueType.STRING, bytes, false);
    }

    /** The row must hold a key. */
    public static StoredValue of(Row row) {
        return new StoredValue(Objects.requireNonNull(row.type()), row.value(), row.hasPages());
    }
}
