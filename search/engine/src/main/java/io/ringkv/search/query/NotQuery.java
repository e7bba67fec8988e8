package io.ringkv.search.query;

/** The documents that do not match a condition. */
record NotQuery(Query negated) implements Query {
    @Override
    public Matches open(Evaluation evaluation) {
        Matches excluded = negated.open(evaluation);
        return Matches.where(evaluation, document -> !excluded.contains(document));
    }
}
