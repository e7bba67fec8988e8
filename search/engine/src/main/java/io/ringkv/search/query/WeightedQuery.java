package io.ringkv.search.query;

import io.ringkv.search.document.Positions;

/**
 * Multiplies the score of a condition.
 *
 * @param isOptional whether all documents match, so that the condition only ranks them
 */
record WeightedQuery(Query query, double weight, boolean isOptional) implements Query {
    @Override
    public boolean hasPositions() {
        return !isOptional && query.hasPositions();
    }

    @Override
    public Matches open(Evaluation evaluation) {
        Matches scored = query.open(evaluation);
        Matches required = isOptional ? ALL.open(evaluation) : scored;
        return new Matches() {
            @Override
            int find(int target) {
                return required.advance(target);
            }

            @Override
            boolean test(int document) {
                return required.contains(document);
            }

            @Override
            public long cost() {
                return required.cost();
            }

            @Override
            public double score(int document) {
                return scored.contains(document) ? weight * scored.score(document) : 0;
            }

            @Override
            void addPositionsTo(int document, Positions positions) {
                required.addPositionsTo(document, positions);
            }
        };
    }
}
