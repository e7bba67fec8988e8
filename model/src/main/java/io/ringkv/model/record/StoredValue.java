package io.ringkv.model.record;

import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * What a row holds for a key.
 *
 * @param bytes a flat string, or the head of a paged string or a collection
 * @param hasPages whether the head refers to pages, which must be freed when the value is deleted or replaced
 * @param fieldExpiry null unless the value is a hash in which some field has a deadline
 */
public record StoredValue(
        ValueType type,
        byte[] bytes,
        boolean hasPages,
        @Nullable FieldExpiry fieldExpiry) {
    /** Creates a value without expiring fields. */
    public StoredValue(ValueType type, byte[] bytes, boolean hasPages) {
        this(type, bytes, hasPages, null);
    }

    /** Returns a string that is stored in one row. */
    public static StoredValue ofString(byte[] bytes) {
        return new StoredValue(ValueType.STRING, bytes, false);
    }

    /** The row must hold a key. */
    public static StoredValue of(Row row) {
        return new StoredValue(
                Objects.requireNonNull(row.type()), row.value(), row.hasPages(), row.fieldExpiry());
    }

    /** Returns this hash with the mark that the fields up to this deadline have expired. */
    public StoredValue withFieldsExpiredThrough(long nowMs) {
        FieldExpiry before = Objects.requireNonNull(fieldExpiry);
        return new StoredValue(
                type, bytes, hasPages, new FieldExpiry(before.firstMs(), before.lastMs(), nowMs));
    }
}
