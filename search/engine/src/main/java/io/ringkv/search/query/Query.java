package io.ringkv.search.query;

import io.ringkv.search.index.Cursor;

import java.util.BitSet;

/** A condition on documents. Immutable. */
public interface Query {
    Query ALL = evaluation -> Matches.where(evaluation, document -> true);
    Query NOTHING = evaluation -> Matches.of(Cursor.of(new BitSet()));

    Matches open(Evaluation evaluation);

    /** Whether its matches know the positions of their words. */
    default boolean hasPositions() {
        return false;
    }
}
