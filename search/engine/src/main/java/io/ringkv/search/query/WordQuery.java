package io.ringkv.search.query;

import io.ringkv.search.document.Positions;
import io.ringkv.search.document.Terms;
import io.ringkv.search.index.Postings;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;

import java.util.ArrayList;
import java.util.List;

/** One word, and unless it is verbatim, the other words with its stem. */
record WordQuery(int clause, List<Field> fields, String word, boolean isVerbatim)
        implements TextQuery {
    /** Ranks the very word above its other forms. */
    private static final double SAME_FORM_BONUS = 0.25;

    private static final int POSTINGS_BYTES = 3 << 10;

    private record Form(Postings postings, double weight) {}

    @Override
    public boolean hasPositions() {
        return true;
    }

    @Override
    public Matches open(Evaluation evaluation) {
        String stem = isVerbatim ? word : evaluation.stemmer().apply(word);
        List<Form> forms = new ArrayList<>();
        for (Field field : fields) {
            if (isVerbatim || field.has(FieldFlag.NOSTEM)) {
                add(evaluation, field, word, 1, forms);
                continue;
            }
            add(evaluation, field, stem, 1, forms);
            add(evaluation, field, Terms.STEM_PREFIX + stem, 1, forms);
            if (!stem.equals(word)) {
                add(evaluation, field, word, SAME_FORM_BONUS, forms);
            }
        }
        return new FormMatches(evaluation, clause, forms.toArray(new Form[0]));
    }

    private static void add(
            Evaluation evaluation, Field field, String term, double weight, List<Form> forms) {
        evaluation.budget().spend(10);
        Postings postings = evaluation.segment().postings(field, term, evaluation.needsPositions());
        if (postings != null) {
            evaluation.budget().reserve(POSTINGS_BYTES);
            forms.add(new Form(postings, weight * field.weight()));
        }
    }

    private static final class FormMatches extends Matches {
        private final Evaluation evaluation;
        private final int clause;
        private final Form[] forms;

        FormMatches(Evaluation evaluation, int clause, Form[] forms) {
            this.evaluation = evaluation;
            this.clause = clause;
            this.forms = forms;
        }

        @Override
        int find(int target) {
            int first = END;
            for (Form form : forms) {
                first = Math.min(first, form.postings.advance(target));
            }
            return first;
        }

        /** A word and its stem mostly have the same documents, so a sum would count those twice. */
        @Override
        public long cost() {
            long cost = 0;
            for (Form form : forms) {
                cost = Math.max(cost, form.postings.cost());
            }
            return cost;
        }

        @Override
        public double score(int document) {
            double frequency = 0;
            for (Form form : forms) {
                if (form.postings.advance(document) == document) {
                    frequency += form.weight * form.postings.frequency();
                }
            }
            return evaluation.score(clause, frequency, document);
        }

        @Override
        void addPositionsTo(int document, Positions positions) {
            for (Form form : forms) {
                if (form.postings.advance(document) == document) {
                    form.postings.addPositionsTo(positions);
                }
            }
        }
    }
}
