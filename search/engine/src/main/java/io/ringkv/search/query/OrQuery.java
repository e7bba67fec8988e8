package io.ringkv.search.query;

import io.ringkv.search.document.Positions;

import java.util.List;
import java.util.stream.Stream;

/** Any of several conditions. */
record OrQuery(List<Query> parts) implements Query {
    @Override
    public boolean hasPositions() {
        return parts.stream().allMatch(Query::hasPositions);
    }

    @Override
    public Matches open(Evaluation evaluation) {
        Matches[] all = parts.stream().map(part -> part.open(evaluation)).toArray(Matches[]::new);
        long cost = Stream.of(all).mapToLong(Matches::cost).sum();
        return new Matches() {
            @Override
            int find(int target) {
                evaluation.budget().spend(all.length);
                int first = END;
                for (Matches part : all) {
                    first = Math.min(first, part.advance(target));
                }
                return first;
            }

            @Override
            boolean test(int document) {
                evaluation.budget().spend(all.length);
                for (Matches part : all) {
                    if (part.contains(document)) {
                        return true;
                    }
                }
                return false;
            }

            @Override
            public long cost() {
                return cost;
            }

            @Override
            public double score(int document) {
                double sum = 0;
                for (Matches part : all) {
                    sum += part.contains(document) ? part.score(document) : 0;
                }
                return sum;
            }

            @Override
            void addPositionsTo(int document, Positions positions) {
                for (Matches part : all) {
                    if (part.contains(document)) {
                        part.addPositionsTo(document, positions);
                    }
                }
            }
        };
    }
}
