package io.ringkv.search.lucene;

import io.ringkv.search.index.Cursor;

import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;

/** Tells one thread which documents of a segment are neither deleted nor hidden. */
final class Liveness {
    private final @Nullable Bits undeleted;
    private final int[] hidden;

    // No document between these two is hidden. That spares a scan most of the binary searches.
    private int gapAfter;
    private int gapBefore;

    /**
     * @param undeleted null if the segment has no deletions
     * @param hidden in ascending order
     */
    Liveness(@Nullable Bits undeleted, int[] hidden) {
        this.undeleted = undeleted;
        this.hidden = hidden;
    }

    boolean isLive(int document) {
        return (undeleted == null || undeleted.get(document))
                && (document > gapAfter && document < gapBefore || !isHidden(document));
    }

    private boolean isHidden(int document) {
        int found = Arrays.binarySearch(hidden, document);
        if (found < 0) {
            int next = -found - 1;
            gapAfter = next == 0 ? -1 : hidden[next - 1];
            gapBefore = next == hidden.length ? Cursor.END : hidden[next];
        }
        return found >= 0;
    }

    /** Returns the first live document, or {@link Cursor#END}. */
    int firstOf(DocIdSetIterator documents) throws IOException {
        int document = documents.nextDoc();
        while (document != Cursor.END && !isLive(document)) {
            document = documents.nextDoc();
        }
        return document;
    }
}
