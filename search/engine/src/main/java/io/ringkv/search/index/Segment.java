package io.ringkv.search.index;

import io.ringkv.protocol.record.Version;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.schema.Field;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Some documents of a snapshot, numbered from 0, for one thread. They can be read in any order, but ascending order is
 * fastest. Cursors and columns also cover documents that are not {@linkplain #isLive live}.
 */
public interface Segment {
    /** Reads the {@link IndexedValue#column} of one field. */
    @FunctionalInterface
    interface Column {
        /** Returns a part of an array that is valid until the next call; null if the document lacks the field. */
        @Nullable
        ByteBuffer get(int document);
    }

    @FunctionalInterface
    interface VectorColumn {
        /** Returns an array that is valid until the next call; null if the document has no vector. */
        float @Nullable [] get(int document);
    }

    /** A graph of the vectors of one field, for approximate searches. */
    @FunctionalInterface
    interface VectorGraph {
        /** Returns up to this many accepted documents near the vector; null if that takes more visits. */
        int @Nullable [] nearest(float[] vector, int count, IntPredicate accepts, int visitsMax);
    }

    @FunctionalInterface
    interface TermVisitor {
        /** @param documents valid during this call */
        void visit(String term, Supplier<Cursor> documents);
    }

    int size();

    /** Whether the document has been neither replaced nor removed. */
    boolean isLive(int document);

    /** Whether the document has no {@linkplain #error error}, and its key has not expired. */
    boolean isValidAt(int document, long nowMs);

    /** Returns a part of an array that is valid until the next call. */
    ByteBuffer key(int document);

    int slot(int document);

    Version version(int document);

    /** See {@link Document#length}. */
    int length(int document);

    @Nullable
    String error(int document);

    /** Returns the live documents from this key on, in the order of their keys. */
    Iterator<KeyVersion> keysFrom(byte[] from);

    /** Returns the documents of which an indexed value has expired. */
    Cursor outdatedAt(long nowMs);

    /** Returns null if no document has the term. */
    @Nullable
    Postings postings(Field field, String term, boolean needsPositions);

    void forEachTerm(Field field, String prefix, TermVisitor visitor);

    /** Returns the documents with one of their {@link IndexedValue#numbers} in this closed range. Its cost is known before any work is done. */
    Cursor range(Field field, double min, double max);

    Column column(Field field);

    VectorColumn vectors(Field field);

    /** Returns null if the vectors can only be scanned. */
    @Nullable
    VectorGraph graph(Field field);

    default KeyVersion id(int document) {
        ByteBuffer key = key(document);
        return new KeyVersion(
                Arrays.copyOfRange(
                        key.array(),
                        key.arrayOffset() + key.position(),
                        key.arrayOffset() + key.limit()),
                slot(document),
                version(document));
    }
}
