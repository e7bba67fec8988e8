package io.ringkv.search.ranking;

import java.util.List;

/**
 * The first hits in the order of a ranking.
 *
 * @param total the number of matching documents; with {@code KNN}, only that of the hits
 * @param isComplete whether there are no further hits
 */
public record TopHits(long total, List<Hit> hits, boolean isComplete) {}
