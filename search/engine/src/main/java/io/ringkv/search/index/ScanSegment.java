package io.ringkv.search.index;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.IndexedValue;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.Positions;
import io.ringkv.search.schema.Field;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** A segment that answers everything by looking at each of its documents. */
public final class ScanSegment implements Segment {
    private final Document[] documents;

    public ScanSegment(Collection<Document> documents) {
        this.documents = documents.toArray(new Document[0]);
    }

    @Override
    public int size() {
        return documents.length;
    }

    @Override
    public boolean isLive(int document) {
        return true;
    }

    @Override
    public boolean isValidAt(int document, long nowMs) {
        return error(document) == null && !isDue(documents[document].expiresAtMs(), nowMs);
    }

    private static boolean isDue(long deadlineMs, long nowMs) {
        return deadlineMs != Row.NEVER && deadlineMs <= nowMs;
    }

    @Override
    public ByteBuffer key(int document) {
        return ByteBuffer.wrap(documents[document].id().key());
    }

    @Override
    public int slot(int document) {
        return documents[document].id().slot();
    }

    @Override
    public Version version(int document) {
        return documents[document].id().version();
    }

    @Override
    public int length(int document) {
        return documents[document].length();
    }

    @Override
    public @Nullable String error(int document) {
        return documents[document].error();
    }

    @Override
    public Iterator<KeyVersion> keysFrom(byte[] from) {
        return Stream.of(documents)
                .map(Document::id)
                .filter(id -> Arrays.compareUnsigned(id.key(), from) >= 0)
                .sorted((a, b) -> Arrays.compareUnsigned(a.key(), b.key()))
                .iterator();
    }

    private BitSet matching(IntPredicate condition) {
        BitSet matching = new BitSet();
        for (int document = 0; document < documents.length; document++) {
            if (condition.test(document)) {
                matching.set(document);
            }
        }
        return matching;
    }

    @Override
    public Cursor outdatedAt(long nowMs) {
        return Cursor.of(matching(document -> isDue(documents[document].changesAtMs(), nowMs)));
    }

    private @Nullable IndexedValue value(int document, Field field) {
        return documents[document].fields()[field.number()];
    }

    private Map<String, Positions> terms(int document, Field field) {
        IndexedValue value = value(document, field);
        return value == null ? Collections.emptyMap() : value.terms();
    }

    @Override
    public @Nullable Postings postings(Field field, String term, boolean needsPositions) {
        BitSet matching = matching(document -> terms(document, field).containsKey(term));
        return matching.isEmpty() ? null : new ScanPostings(field, term, Cursor.of(matching));
    }

    private final class ScanPostings implements Postings {
        private final Field field;
        private final String term;
        private final Cursor matching;
        private int current;

        ScanPostings(Field field, String term, Cursor matching) {
            this.field = field;
            this.term = term;
            this.matching = matching;
        }

        @Override
        public int advance(int target) {
            current = matching.advance(target);
            return current;
        }

        @Override
        public long cost() {
            return matching.cost();
        }

        private Positions positions() {
            return Objects.requireNonNull(terms(current, field).get(term));
        }

        @Override
        public int frequency() {
            return positions().size();
        }

        @Override
        public void addPositionsTo(Positions target) {
            Positions own = positions();
            for (int i = 0; i < own.size(); i++) {
                target.add(own.get(i));
            }
        }
    }

    /** A term is visited once for each of its documents. */
    @Override
    public void forEachTerm(Field field, String prefix, TermVisitor visitor) {
        for (int document = 0; document < documents.length; document++) {
            BitSet only = new BitSet();
            only.set(document);
            for (String term : terms(document, field).keySet()) {
                if (term.startsWith(prefix)) {
                    visitor.visit(term, () -> Cursor.of(only));
                }
            }
        }
    }

    @Override
    public Cursor range(Field field, double min, double max) {
        return Cursor.of(matching(document -> {
            IndexedValue value = value(document, field);
            for (int i = 0; value != null && i < value.numbers().length; i++) {
                if (value.numbers()[i] >= min && value.numbers()[i] <= max) {
                    return true;
                }
            }
            return false;
        }));
    }

    @Override
    public Column column(Field field) {
        return document -> {
            IndexedValue value = value(document, field);
            return value == null ? null : ByteBuffer.wrap(value.column());
        };
    }

    @Override
    public VectorColumn vectors(Field field) {
        return document -> {
            IndexedValue value = value(document, field);
            return value == null ? null : value.vector();
        };
    }

    @Override
    public @Nullable VectorGraph graph(Field field) {
        return null;
    }
}
