package io.ringkv.search.index;

import io.ringkv.search.document.Positions;

/** The documents that have a term. */
public interface Postings extends Cursor {
    /** Returns how often the current document has it. */
    int frequency();

    /** Adds where the current document has it. Call this at most once for each document. */
    void addPositionsTo(Positions positions);
}
