package io.ringkv.search.schema;

/** The options of a field that take no value, in the order of {@code FT.INFO}. */
public enum FieldFlag {
    CASESENSITIVE,
    /** Any field can be sorted by. With this flag, the order ignores case. */
    SORTABLE,
    UNF,
    NOSTEM,
    NOINDEX,
    /** Only a hint: any field can be searched by suffix. */
    WITHSUFFIXTRIE,
    INDEXEMPTY,
    INDEXMISSING
}
