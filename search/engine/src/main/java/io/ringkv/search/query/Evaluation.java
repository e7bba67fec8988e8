package io.ringkv.search.query;

import io.ringkv.search.document.Budget;
import io.ringkv.search.index.Segment;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.function.UnaryOperator;

/**
 * What queries need in order to match and score the documents of one segment.
 *
 * @param stemmer returns the stem of a word of the query
 * @param statistics null if no scores are needed
 */
public record Evaluation(
        Segment segment,
        UnaryOperator<String> stemmer,
        @Nullable Statistics statistics,
        boolean needsPositions,
        Budget budget) {

    Evaluation withPositions() {
        return new Evaluation(segment, stemmer, statistics, true, budget);
    }

    /** Returns an empty set for the documents of the segment. */
    public BitSet newDocumentSet() {
        budget.reserve(segment.size() / Byte.SIZE);
        return new BitSet(segment.size());
    }

    double score(int clause, double frequency, int document) {
        return statistics == null
                ? 0
                : statistics.score(clause, frequency, segment.length(document));
    }
}
