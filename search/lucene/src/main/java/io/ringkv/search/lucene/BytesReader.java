package io.ringkv.search.lucene;

import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;

import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Reads a column of bytes in any order. Lucene's iterators only go forwards. */
final class BytesReader implements Segment.Column {
    private final LeafReader reader;
    private final String name;
    private @Nullable BinaryDocValues values;
    private int last = Cursor.END;

    BytesReader(LeafReader reader, String name) {
        this.reader = reader;
        this.name = name;
    }

    @Override
    public @Nullable ByteBuffer get(int document) {
        try {
            if (document < last) {
                values = reader.getBinaryDocValues(name);
            }
            last = values == null ? -1 : document;
            if (values == null || !values.advanceExact(document)) {
                return null;
            }
            BytesRef value = values.binaryValue();
            return ByteBuffer.wrap(value.bytes, value.offset, value.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
