package io.ringkv.search.lucene;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Postings;
import io.ringkv.search.index.Segment;
import io.ringkv.search.schema.Field;

import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.StringHelper;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;

/** A segment of one snapshot. It opens nothing before it is read, since a query reads little. */
final class LuceneSegment implements Segment {
    private final SegmentReader reader;
    private final Liveness liveness;
    private final BytesReader keys;
    private final BytesReader errors;
    private final NumberReader slots;
    private final NumberReader versionTerms;
    private final NumberReader versionSequences;
    private final NumberReader deadlines;
    private final NumberReader lengths;
    private final Map<String, TermsEnum> dictionaries = new HashMap<>();

    LuceneSegment(SegmentReader reader, Liveness liveness) {
        this.reader = reader;
        this.liveness = liveness;
        this.keys = new BytesReader(reader, FieldNames.KEY);
        this.errors = new BytesReader(reader, FieldNames.ERROR);
        this.slots = new NumberReader(reader, FieldNames.SLOT);
        this.versionTerms = new NumberReader(reader, FieldNames.VERSION_TERM);
        this.versionSequences = new NumberReader(reader, FieldNames.VERSION_SEQUENCE);
        this.deadlines = new NumberReader(reader, FieldNames.EXPIRES_AT);
        this.lengths = new NumberReader(reader, FieldNames.LENGTH);
    }

    @Override
    public int size() {
        return reader.maxDoc();
    }

    @Override
    public boolean isLive(int document) {
        return liveness.isLive(document);
    }

    @Override
    public boolean isValidAt(int document, long nowMs) {
        long expiresAtMs = deadlines.get(document);
        return (expiresAtMs == Row.NEVER || expiresAtMs > nowMs) && errors.get(document) == null;
    }

    @Override
    public ByteBuffer key(int document) {
        return Objects.requireNonNull(keys.get(document));
    }

    @Override
    public int slot(int document) {
        return (int) slots.get(document);
    }

    @Override
    public Version version(int document) {
        return new Version(versionTerms.get(document), versionSequences.get(document));
    }

    @Override
    public int length(int document) {
        return (int) lengths.get(document);
    }

    @Override
    public @Nullable String error(int document) {
        ByteBuffer text = errors.get(document);
        return text == null ? null : StandardCharsets.UTF_8.decode(text).toString();
    }

    @Override
    public Iterator<KeyVersion> keysFrom(byte[] from) {
        return Io.get(() -> new LiveKeys(this, liveness, openDictionary(FieldNames.ID), from));
    }

    @Override
    public Cursor outdatedAt(long nowMs) {
        return PointRange.of(reader, FieldNames.CHANGES_AT, Long.MIN_VALUE, nowMs);
    }

    private TermsEnum openDictionary(String name) {
        return Io.get(() -> Terms.getTerms(reader, name).iterator());
    }

    @Override
    public @Nullable Postings postings(Field field, String term, boolean needsPositions) {
        TermsEnum terms =
                dictionaries.computeIfAbsent(FieldNames.terms(field), this::openDictionary);
        try {
            return terms.seekExact(new BytesRef(term))
                    ? new LucenePostings(terms.postings(
                            null, needsPositions ? PostingsEnum.POSITIONS : PostingsEnum.FREQS))
                    : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void forEachTerm(Field field, String prefix, TermVisitor visitor) {
        TermWalk walk = new TermWalk(openDictionary(FieldNames.terms(field)));
        Io.run(() -> {
            BytesRef start = new BytesRef(prefix);
            for (BytesRef term = walk.seek(start);
                    term != null && StringHelper.startsWith(term, start);
                    term = walk.next()) {
                visitor.visit(
                        term.utf8ToString(), () -> new IteratorCursor(Io.get(walk::documents)));
            }
        });
    }

    @Override
    public Cursor range(Field field, double min, double max) {
        return min <= max
                ? PointRange.of(
                        reader,
                        FieldNames.numbers(field),
                        PointRange.pointOf(min),
                        PointRange.pointOf(max))
                : IteratorCursor.empty();
    }

    @Override
    public Column column(Field field) {
        return new BytesReader(reader, FieldNames.column(field));
    }

    @Override
    public VectorColumn vectors(Field field) {
        return new VectorReader(reader, FieldNames.vector(field));
    }

    @Override
    public @Nullable VectorGraph graph(Field field) {
        return LuceneGraph.of(reader, FieldNames.vector(field));
    }
}
