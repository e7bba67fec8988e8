package io.ringkv.search.lucene;

import io.ringkv.search.index.Cursor;

import org.apache.lucene.search.DocIdSetIterator;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Adapts Lucene's iterators, which must not be given a target that they have reached. */
class IteratorCursor implements Cursor {
    private final DocIdSetIterator documents;
    private int current = -1;

    IteratorCursor(DocIdSetIterator documents) {
        this.documents = documents;
    }

    static Cursor empty() {
        return new IteratorCursor(DocIdSetIterator.empty());
    }

    @Override
    public final int advance(int target) {
        try {
            if (target > current) {
                current = target == current + 1 ? documents.nextDoc() : documents.advance(target);
            }
            return current;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public final long cost() {
        return documents.cost();
    }
}
