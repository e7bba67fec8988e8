package io.ringkv.search.lucene;

import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;

import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.LeafReader;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads the vectors of a field in any order. Lucene's iterators only go forwards. */
final class VectorReader implements Segment.VectorColumn {
    private final LeafReader reader;
    private final String name;
    private @Nullable FloatVectorValues values;
    private int last = Cursor.END;

    VectorReader(LeafReader reader, String name) {
        this.reader = reader;
        this.name = name;
    }

    @Override
    public float @Nullable [] get(int document) {
        try {
            if (document < last) {
                values = reader.getFloatVectorValues(name);
            }
            last = values == null ? -1 : document;
            if (values == null) {
                return null;
            }
            int found = values.docID() < document ? values.advance(document) : values.docID();
            return found == document ? values.vectorValue() : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
