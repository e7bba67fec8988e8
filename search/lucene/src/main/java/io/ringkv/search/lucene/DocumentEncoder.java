package io.ringkv.search.lucene;

import io.ringkv.model.record.Row;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.IndexedValue;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Schema;

import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.util.BytesRef;

import java.util.ArrayList;
import java.util.List;

/** Turns documents into Lucene's fields, on one thread at a time. */
final class DocumentEncoder {
    private final Schema schema;
    private final WordStream words = new WordStream();

    DocumentEncoder(Schema schema) {
        this.schema = schema;
    }

    List<IndexableField> encode(Document document) {
        List<IndexableField> out = new ArrayList<>();
        addId(document.id(), out);
        // All documents have these two, because a column without gaps is fast in any order.
        out.add(new NumericDocValuesField(FieldNames.EXPIRES_AT, document.expiresAtMs()));
        out.add(new NumericDocValuesField(FieldNames.LENGTH, document.length()));
        if (document.changesAtMs() != Row.NEVER) {
            out.add(new LongPoint(FieldNames.CHANGES_AT, document.changesAtMs()));
        }
        if (document.error() != null) {
            out.add(new BinaryDocValuesField(FieldNames.ERROR, new BytesRef(document.error())));
        }
        for (Field field : schema.fields()) {
            IndexedValue value = document.fields()[field.number()];
            if (value != null) {
                addValue(field, value, out);
            }
        }
        return out;
    }

    private static void addId(KeyVersion id, List<IndexableField> out) {
        BytesRef key = new BytesRef(id.key());
        out.add(term(FieldNames.ID, key));
        out.add(new BinaryDocValuesField(FieldNames.KEY, key));
        out.add(new NumericDocValuesField(FieldNames.SLOT, id.slot()));
        out.add(new NumericDocValuesField(FieldNames.VERSION_TERM, id.version().term()));
        out.add(new NumericDocValuesField(
                FieldNames.VERSION_SEQUENCE, id.version().sequence()));
    }

    private void addValue(Field field, IndexedValue value, List<IndexableField> out) {
        out.add(new BinaryDocValuesField(FieldNames.column(field), new BytesRef(value.column())));
        if (field.type() != FieldType.TEXT) {
            value.terms()
                    .keySet()
                    .forEach(tag -> out.add(term(FieldNames.terms(field), new BytesRef(tag))));
        } else if (!value.terms().isEmpty()) {
            out.add(words.asField(FieldNames.terms(field), value.terms()));
        }
        for (double number : value.numbers()) {
            out.add(new LongPoint(FieldNames.numbers(field), PointRange.pointOf(number)));
        }
        if (value.vector() != null) {
            out.add(new KnnFloatVectorField(
                    FieldNames.vector(field),
                    value.vector(),
                    MetricScorer.similarityOf(field.vector().metric())));
        }
    }

    private static IndexableField term(String name, BytesRef term) {
        return new StringField(name, term, StringField.Store.NO);
    }
}
