package io.ringkv.search.lucene;

import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;

import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;

/** One segment of a {@link View}, and those of its documents that recent changes have replaced. */
final class Leaf {
    private final SegmentReader reader;
    private @Nullable TermsEnum keys;
    private @Nullable PostingsEnum versions;

    /** Ascending. Snapshots share it, so it is replaced rather than changed. */
    private int[] hidden = {};

    Leaf(SegmentReader reader) {
        this.reader = reader;
    }

    /** Returns false if the key is not live here. Call this at most once for each key. */
    boolean hide(BytesRef key) throws IOException {
        if (keys == null) {
            keys = Terms.getTerms(reader, FieldNames.ID).iterator();
        }
        if (!keys.seekExact(key)) {
            return false;
        }
        versions = keys.postings(versions, PostingsEnum.NONE);
        int document = liveness().firstOf(versions);
        if (document != Cursor.END) {
            insert(document);
        }
        return document != Cursor.END;
    }

    private void insert(int document) {
        int at = -Arrays.binarySearch(hidden, document) - 1;
        int[] larger = Arrays.copyOf(hidden, hidden.length + 1);
        System.arraycopy(hidden, at, larger, at + 1, hidden.length - at);
        larger[at] = document;
        hidden = larger;
    }

    private Liveness liveness() {
        return new Liveness(reader.getLiveDocs(), hidden);
    }

    Segment open() {
        return new LuceneSegment(reader, liveness());
    }
}
