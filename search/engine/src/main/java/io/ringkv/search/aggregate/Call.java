package io.ringkv.search.aggregate;

import java.util.List;

/** One call of a function. It evaluates an argument when the function asks for it. */
record Call(Evaluator evaluator, ResultRow row, List<Expression> arguments) {
    int size() {
        return arguments.size();
    }

    Value get(int index) {
        return evaluator.valueOf(arguments.get(index), row);
    }

    boolean exists(int index) {
        return arguments.get(index).exists(evaluator, row);
    }

    String string(int index) {
        return get(index).string();
    }

    String stringOr(int index, String otherwise) {
        return index < size() ? string(index) : otherwise;
    }
}
