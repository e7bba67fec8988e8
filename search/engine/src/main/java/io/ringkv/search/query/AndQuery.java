package io.ringkv.search.query;

import io.ringkv.search.document.Budget;
import io.ringkv.search.document.Positions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** All of several conditions. The proximity applies to those that are words. */
public record AndQuery(List<Query> parts, Proximity proximity) implements Query {
    @Override
    public boolean hasPositions() {
        return parts.stream().anyMatch(Query::hasPositions);
    }

    @Override
    public Matches open(Evaluation outer) {
        Evaluation evaluation = proximity.equals(Proximity.ANY) ? outer : outer.withPositions();
        List<Matches> all = new ArrayList<>();
        List<Matches> words = new ArrayList<>();
        for (Query part : parts) {
            Matches matches = part.open(evaluation);
            all.add(matches);
            if (evaluation.needsPositions() && part.hasPositions()) {
                words.add(matches);
            }
        }
        return new Intersection(evaluation.budget(), all, words, proximity);
    }

    private static final class Intersection extends Matches {
        private final Budget budget;

        /** In the order of the query, so that scores are rounded alike in all segments. */
        private final List<Matches> parts;

        private final Matches[] byCost;
        private final List<Matches> words;
        private final Positions[] positions;
        private final Proximity proximity;

        Intersection(Budget budget, List<Matches> parts, List<Matches> words, Proximity proximity) {
            this.budget = budget;
            this.parts = parts;
            this.byCost = parts.toArray(new Matches[0]);
            Arrays.sort(byCost, Comparator.comparingLong(Matches::cost));
            this.words = words;
            this.positions = new Positions[words.size()];
            Arrays.setAll(positions, any -> new Positions());
            this.proximity = proximity;
        }

        @Override
        int find(int target) {
            int document = byCost[0].advance(target);
            while (document != END && !test(document)) {
                document = byCost[0].advance(document + 1);
            }
            return document;
        }

        @Override
        boolean test(int document) {
            budget.spend(byCost.length);
            for (Matches part : byCost) {
                if (!part.contains(document)) {
                    return false;
                }
            }
            for (int i = 0; i < positions.length; i++) {
                positions[i].clear();
                words.get(i).addPositionsTo(document, positions[i]);
                positions[i].sort();
                budget.spend(positions[i].size());
            }
            return positions.length < 2
                    || proximity.equals(Proximity.ANY)
                    || proximity.holdsFor(positions);
        }

        @Override
        public long cost() {
            return byCost[0].cost();
        }

        @Override
        public double score(int document) {
            double sum = 0;
            for (int i = 0; i < parts.size(); i++) {
                sum += parts.get(i).score(document);
            }
            return sum;
        }

        @Override
        void addPositionsTo(int document, Positions target) {
            for (Positions ofWord : positions) {
                for (int i = 0; i < ofWord.size(); i++) {
                    target.add(ofWord.get(i));
                }
            }
        }
    }
}
