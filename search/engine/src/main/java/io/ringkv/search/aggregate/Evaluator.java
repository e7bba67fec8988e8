package io.ringkv.search.aggregate;

import io.ringkv.search.document.Budget;
import io.ringkv.search.query.SearchException;

/** Evaluates the expression of one step, and accounts for its time and for the strings that it creates. */
final class Evaluator {
    static final int STRING_BYTES_MAX = 16 << 20;
    private static final int BYTES_PER_STEP = 64;

    private final Budget budget;
    private final PeakMemory memory;

    Evaluator(Budget budget) {
        this.budget = budget;
        this.memory = new PeakMemory(budget);
    }

    static long stepsFor(long bytes) {
        return 1 + bytes / BYTES_PER_STEP;
    }

    /** Evaluates a whole expression. A step that has retained an earlier result accounts for it. */
    Value evaluate(Expression expression, ResultRow row) {
        memory.clear();
        return valueOf(expression, row);
    }

    /** Evaluates a part of the current expression. */
    Value valueOf(Expression expression, ResultRow row) {
        Value value = expression.compute(this, row);
        budget.spend(stepsFor(value.bytes()));
        return value;
    }

    void spend(long steps) {
        budget.spend(steps);
    }

    /** Accounts for a new string. */
    Value string(String text) {
        Value value = Value.of(text);
        memory.add(value.bytes());
        return value;
    }

    /** Appends to a string under construction, if it may grow that much. */
    void append(StringBuilder target, String more) {
        if ((long) target.length() + more.length() > STRING_BYTES_MAX) {
            throw new SearchException("ERR an expression may create strings of at most "
                    + STRING_BYTES_MAX + " bytes");
        }
        memory.add(more.length());
        target.append(more);
    }
}
