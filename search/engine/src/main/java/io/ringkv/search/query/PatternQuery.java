package io.ringkv.search.query;

import io.ringkv.search.index.Cursor;
import io.ringkv.search.schema.Field;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The words that match a pattern. They count as one occurrence in each field. */
record PatternQuery(int clause, List<Field> fields, TermPattern pattern) implements TextQuery {
    @Override
    public Matches open(Evaluation evaluation) {
        List<BitSet> byField = new ArrayList<>();
        BitSet all = evaluation.newDocumentSet();
        for (Field field : fields) {
            BitSet documents = evaluation.newDocumentSet();
            pattern.addMatches(evaluation, field, documents);
            byField.add(documents);
            all.or(documents);
        }
        Cursor cursor = Cursor.of(all);
        return new Matches() {
            @Override
            int find(int target) {
                return cursor.advance(target);
            }

            @Override
            boolean test(int document) {
                return all.get(document);
            }

            @Override
            public long cost() {
                return cursor.cost();
            }

            @Override
            public double score(int document) {
                double frequency = 0;
                for (int i = 0; i < fields.size(); i++) {
                    frequency += byField.get(i).get(document) ? fields.get(i).weight() : 0;
                }
                return evaluation.score(clause, frequency, document);
            }
        };
    }
}
