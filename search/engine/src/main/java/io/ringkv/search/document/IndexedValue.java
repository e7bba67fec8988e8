package io.ringkv.search.document;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * The value of one field of a {@link Document}.
 *
 * @param terms the words or tags. Words have their positions, which count through all text fields.
 * @param numbers those by which a range finds the document; the latitudes of a geo field
 * @param column what sorting and filters read: the start of a text, or {@linkplain NumberColumn all numbers}
 * @param vector in the form that its metric takes
 */
public record IndexedValue(
        Map<String, Positions> terms, double[] numbers, byte[] column, float @Nullable [] vector) {}
