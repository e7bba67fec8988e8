package io.ringkv.search.lucene;

import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Schema;

import java.util.stream.IntStream;

/**
 * The names of Lucene's fields. Each holds one kind of data, since Lucene demands that a document
 * with a field has all of its kinds.
 */
final class FieldNames {
    static final String ID = "id";
    static final String KEY = "key";
    static final String SLOT = "slot";
    static final String VERSION_TERM = "term";
    static final String VERSION_SEQUENCE = "sequence";
    static final String EXPIRES_AT = "expires";
    static final String CHANGES_AT = "changes";
    static final String LENGTH = "length";
    static final String ERROR = "error";

    private static final String[] TERMS = numbered("t");
    private static final String[] NUMBERS = numbered("n");
    private static final String[] COLUMNS = numbered("c");
    private static final String[] VECTORS = numbered("v");

    private FieldNames() {}

    private static String[] numbered(String prefix) {
        return IntStream.range(0, Schema.FIELDS_MAX)
                .mapToObj(number -> prefix + number)
                .toArray(String[]::new);
    }

    static String terms(Field field) {
        return TERMS[field.number()];
    }

    static String numbers(Field field) {
        return NUMBERS[field.number()];
    }

    static String column(Field field) {
        return COLUMNS[field.number()];
    }

    static String vector(Field field) {
        return VECTORS[field.number()];
    }
}
