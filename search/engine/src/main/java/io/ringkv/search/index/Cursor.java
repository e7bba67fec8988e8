package io.ringkv.search.index;

import java.util.BitSet;

/** Iterates over some documents of a segment in ascending order. */
public interface Cursor {
    int END = Integer.MAX_VALUE;

    /** Returns the first document from the target on, or {@link #END}. Targets must not decrease. */
    int advance(int target);

    /** Returns about how many documents there are. */
    long cost();

    static Cursor of(BitSet documents) {
        return new Cursor() {
            @Override
            public int advance(int target) {
                int next = documents.nextSetBit(target);
                return next < 0 ? END : next;
            }

            @Override
            public long cost() {
                return documents.cardinality();
            }
        };
    }

    /** Adds the remaining documents to a set. Returns their number. */
    default int addTo(BitSet documents) {
        int count = 0;
        for (int document = advance(0); document != END; document = advance(document + 1)) {
            documents.set(document);
            count++;
        }
        return count;
    }
}
