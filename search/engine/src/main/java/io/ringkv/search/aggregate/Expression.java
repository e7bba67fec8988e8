package io.ringkv.search.aggregate;

import io.ringkv.search.query.SearchException;
import io.ringkv.search.schema.Words;

/** An expression of {@code APPLY} or {@code FILTER}. Immutable. */
@FunctionalInterface
interface Expression {
    /** Only the evaluator calls this, so that all work is accounted for. Throws a {@link SearchException} if it fails. */
    Value compute(Evaluator evaluator, ResultRow row);

    /** Whether it has a value other than null. */
    default boolean exists(Evaluator evaluator, ResultRow row) {
        return !evaluator.valueOf(this, row).isNull();
    }

    record Property(String name, int number) implements Expression {
        @Override
        public Value compute(Evaluator evaluator, ResultRow row) {
            if (!row.has(number)) {
                throw new SearchException(
                        "Could not find the value for a parameter name, consider using EXISTS if applicable for "
                                + Words.quoted(name));
            }
            return row.get(number);
        }

        @Override
        public boolean exists(Evaluator evaluator, ResultRow row) {
            return !row.get(number).isNull();
        }
    }
}
