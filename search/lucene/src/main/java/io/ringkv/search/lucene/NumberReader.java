package io.ringkv.search.lucene;

import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads a number that all documents have, in any order. Lucene's iterators only go forwards. */
final class NumberReader {
    private final LeafReader reader;
    private final String name;
    private @Nullable NumericDocValues values;

    NumberReader(LeafReader reader, String name) {
        this.reader = reader;
        this.name = name;
    }

    long get(int document) {
        try {
            if (values == null || document < values.docID()) {
                values = DocValues.getNumeric(reader, name);
            }
            if (!values.advanceExact(document)) {
                throw new CorruptIndexException(
                        "document " + document + " has no " + name, reader.toString());
            }
            return values.longValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
