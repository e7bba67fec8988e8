package io.ringkv.search.lucene;

import io.ringkv.search.document.Positions;
import io.ringkv.search.index.Postings;

import org.apache.lucene.index.PostingsEnum;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The documents of a term. A tag has the frequency 1, and no positions. */
final class LucenePostings extends IteratorCursor implements Postings {
    private final PostingsEnum postings;

    LucenePostings(PostingsEnum postings) {
        super(postings);
        this.postings = postings;
    }

    @Override
    public int frequency() {
        try {
            return postings.freq();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void addPositionsTo(Positions positions) {
        try {
            for (int left = postings.freq(); left > 0; left--) {
                positions.add(postings.nextPosition());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
