package io.ringkv.search.aggregate;

/** The steps that look at one row at a time. */
final class RowSteps {
    private RowSteps() {}

    static Step apply(Expression expression, int property) {
        return (next, budget) -> {
            Evaluator evaluator = new Evaluator(budget);
            return row -> {
                row.set(property, evaluator.evaluate(expression, row));
                next.accept(row);
            };
        };
    }

    static Step filter(Expression expression) {
        return (next, budget) -> {
            Evaluator evaluator = new Evaluator(budget);
            return row -> {
                if (evaluator.evaluate(expression, row).isTrue()) {
                    next.accept(row);
                }
            };
        };
    }

    static Step limit(int offset, int count) {
        return (next, budget) -> new Step.Stage() {
            private int seen;

            @Override
            public void accept(ResultRow row) {
                int position = seen++ - offset;
                if (position >= 0 && position < count) {
                    next.accept(row);
                }
            }
        };
    }
}
