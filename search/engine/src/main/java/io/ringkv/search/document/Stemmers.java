package io.ringkv.search.document;

import io.ringkv.search.schema.Language;

import java.util.function.UnaryOperator;

/** Provides the functions that reduce words to their stems. */
@FunctionalInterface
public interface Stemmers {
    /** Returns a new stemmer, for one thread at a time. */
    UnaryOperator<String> create(Language language);
}
