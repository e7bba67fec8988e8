package io.ringkv.search.lucene;

import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Visits the terms of a field in ascending order, with one reader for all their postings. */
final class TermWalk {
    private final TermsEnum terms;
    private @Nullable PostingsEnum reused;

    TermWalk(TermsEnum terms) {
        this.terms = terms;
    }

    /** Returns the first term from this one on, or null. Terms are valid until the next move. */
    @Nullable
    BytesRef seek(BytesRef from) throws IOException {
        return terms.seekCeil(from) == TermsEnum.SeekStatus.END ? null : terms.term();
    }

    @Nullable
    BytesRef next() throws IOException {
        return terms.next();
    }

    /** Returns those of the current term, valid until the next call. */
    PostingsEnum documents() throws IOException {
        reused = terms.postings(reused, PostingsEnum.NONE);
        return reused;
    }
}
