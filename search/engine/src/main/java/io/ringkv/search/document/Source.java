package io.ringkv.search.document;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The values of a key that its index needs, copied from the store so that another thread can analyze them.
 *
 * @param expiresAtMs when the key is gone, or {@link Row#NEVER}
 * @param changesAtMs when the first of these values expires, or {@link Row#NEVER}
 * @param values for each field of the schema: the hash field's value, or the JSON text of each selected value
 * @param error why the values cannot be read; null if they can
 */
public record Source(
        KeyVersion id,
        long expiresAtMs,
        long changesAtMs,
        List<List<byte[]>> values,
        @Nullable String error) {

    private static final int VALUE_BYTES = 48;

    public long bytes() {
        long bytes = id.key().length;
        for (List<byte[]> ofField : values) {
            for (byte[] value : ofField) {
                bytes += VALUE_BYTES + value.length;
            }
        }
        return bytes;
    }
}
