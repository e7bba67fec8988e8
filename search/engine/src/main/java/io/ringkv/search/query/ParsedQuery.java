package io.ringkv.search.query;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The query string of a command.
 *
 * @param filter the documents to rank
 * @param texts the clauses of the filter that need {@link Statistics}
 * @param vectors the clauses whose distances the hits have; with {@code KNN}, that is the first
 * @param nearest null without {@code KNN}
 */
public record ParsedQuery(
        Query filter,
        List<TextQuery> texts,
        List<VectorClause> vectors,
        @Nullable Nearest nearest) {
    /** @param candidates how many neighbors a search in a graph follows */
    public record Nearest(int count, int candidates) {}

    /** Returns the same query on fewer documents. */
    public ParsedQuery and(List<Query> conditions) {
        if (conditions.isEmpty()) {
            return this;
        }
        List<Query> parts = new ArrayList<>(conditions);
        parts.add(filter);
        return new ParsedQuery(new AndQuery(parts, Proximity.ANY), texts, vectors, nearest);
    }

    /** Returns the position of the vector clause with this name for its distance, or -1. */
    public int distanceNamed(String name) {
        return vectors.stream().map(VectorClause::distanceName).toList().indexOf(name);
    }
}
