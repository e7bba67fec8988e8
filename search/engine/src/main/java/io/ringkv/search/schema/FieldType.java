package io.ringkv.search.schema;

/** What a field of an index holds. */
public enum FieldType {
    TEXT,
    TAG,
    NUMERIC,
    GEO,
    VECTOR
}
