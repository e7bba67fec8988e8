package io.ringkv.search.ranking;

import io.ringkv.search.query.ParsedQuery;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Language;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

/**
 * Which hits are wanted.
 *
 * @param order with {@code KNN}, always the nearest first
 * @param sortField whose column the hits have
 */
public record Ranking(
        Schema schema,
        ParsedQuery query,
        Language language,
        Order order,
        @Nullable Field sortField,
        boolean needsScores) {
    /** Whether the scores depend on the other documents. */
    public boolean needsStatistics() {
        return needsScores && !query.texts().isEmpty();
    }
}
