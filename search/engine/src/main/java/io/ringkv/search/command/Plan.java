package io.ringkv.search.command;

import io.ringkv.search.document.Projection;
import io.ringkv.search.ranking.Ranking;

/**
 * What each primary does for {@code FT.SEARCH} or {@code FT.AGGREGATE}.
 *
 * @param limit how many hits the command needs at most
 * @param timeoutNanos 0 if the command has none
 */
public record Plan(Ranking ranking, Projection projection, int limit, long timeoutNanos) {
    /** The most hits of one command, as in Redis. */
    public static final int HITS_MAX = 1_000_000;
}
