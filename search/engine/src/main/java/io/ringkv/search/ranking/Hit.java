package io.ringkv.search.ranking;

import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.NamedValue;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A document that matches a query.
 *
 * @param sortKey the column of the field to sort by; null if there is none, or the document lacks it
 * @param distances for each of {@link ParsedQuery#vectors}; NaN where the document has no vector
 * @param values what the client has asked for; empty until the key has been read
 */
public record Hit(
        KeyVersion id,
        double score,
        byte @Nullable [] sortKey,
        float[] distances,
        List<NamedValue> values) {
    /** The memory of a hit besides its key, its sort key and its values. */
    public static final int BYTES = 200;

    public Hit with(List<NamedValue> read) {
        return new Hit(id, score, sortKey, distances, read);
    }
}
