package io.ringkv.search.document;

import org.jspecify.annotations.Nullable;

/**
 * A key as an index holds it.
 *
 * @param expiresAtMs see {@link Source}
 * @param length the number of words in all text fields
 * @param fields by their number; null where the key has no value
 * @param error why the key cannot be indexed; null if it can. Such a document matches no query.
 * @param bytes an estimate of its memory
 */
public record Document(
        KeyVersion id,
        long expiresAtMs,
        long changesAtMs,
        int length,
        @Nullable IndexedValue[] fields,
        @Nullable String error,
        long bytes) {}
