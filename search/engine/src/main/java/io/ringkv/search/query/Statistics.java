package io.ringkv.search.query;

import java.util.Arrays;

/**
 * What BM25 needs to know of all documents. The primaries add theirs up, so that a ranking does not depend on the number of
 * shards.
 *
 * @param words the sum of the documents' lengths
 * @param matches for each {@link TextQuery}, the number of documents that match it
 */
public record Statistics(double documents, double words, double[] matches) {
    private static final double K1 = 1.2;
    private static final double B = 0.75;

    public Statistics plus(Statistics other) {
        double[] sums = new double[matches.length];
        Arrays.setAll(sums, i -> matches[i] + other.matches[i]);
        return new Statistics(documents + other.documents, words + other.words, sums);
    }

    double score(int clause, double frequency, int length) {
        double rarity = Math.log(
                1 + (Math.max(0, documents - matches[clause]) + 0.5) / (matches[clause] + 0.5));
        double relativeLength = words == 0 ? 1 : length * documents / words;
        return rarity * frequency * (K1 + 1) / (frequency + K1 * (1 - B + B * relativeLength));
    }
}
