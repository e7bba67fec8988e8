package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Budget;
import io.ringkv.search.schema.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * One {@code REDUCE}.
 *
 * @param inputs the properties that it reads
 */
record Reducer(List<Integer> inputs, Function<Budget, Reduction> start) {
    static final int SAMPLE_MAX = 1_000;

    /** The state for one group. */
    interface Reduction {
        void add(ResultRow row);

        Value result();
    }

    long steps(ResultRow row) {
        long steps = 1;
        for (int input : inputs) {
            steps += Evaluator.stepsFor(row.get(input).bytes());
        }
        return steps;
    }

    /** @param name in upper case */
    static Reducer parse(String name, Words arguments, PropertyResolver resolver)
            throws RespException {
        List<Integer> inputs = new ArrayList<>();
        Function<Budget, Reduction> start = start(name, arguments, () -> {
            int input = resolver.resolve(Properties.withoutAtSign(arguments.nextText(name)));
            inputs.add(input);
            return input;
        });
        if (arguments.hasNext()) {
            throw Words.badArguments(
                    name, "Unknown argument " + Words.quoted(arguments.nextText(name)));
        }
        return new Reducer(inputs, start);
    }

    private interface Inputs {
        int next() throws RespException;
    }

    private static Function<Budget, Reduction> start(String name, Words arguments, Inputs inputs)
            throws RespException {
        return switch (name) {
            case "COUNT" -> budget -> new Reductions.Count();
            case "SUM" -> summary(inputs.next(), Summary::sum);
            case "MIN" -> summary(inputs.next(), Summary::min);
            case "MAX" -> summary(inputs.next(), Summary::max);
            case "AVG" -> summary(inputs.next(), Summary::average);
            case "STDDEV" -> summary(inputs.next(), Summary::deviation);
            case "COUNT_DISTINCT", "COUNT_DISTINCTISH" ->
                distinct(inputs.next(), values -> Value.of(values.size()));
            case "TOLIST" -> distinct(inputs.next(), values -> Value.of(List.copyOf(values)));
            case "QUANTILE" -> quantile(inputs.next(), arguments);
            case "FIRST_VALUE" -> first(inputs.next(), arguments, inputs);
            case "RANDOM_SAMPLE" ->
                sample(inputs.next(), (int) arguments.nextNumber(name, 0, SAMPLE_MAX));
            default -> throw Words.unsupported("the reducer " + Words.quoted(name));
        };
    }

    private static Function<Budget, Reduction> summary(
            int input, ToDoubleFunction<Summary> result) {
        return budget -> new Summary(input, result);
    }

    private static Function<Budget, Reduction> distinct(
            int input, Function<Set<Value>, Value> result) {
        return budget -> new Reductions.Distinct(input, result, budget);
    }

    private static Function<Budget, Reduction> quantile(int input, Words arguments)
            throws RespException {
        double fraction = arguments.nextDecimal("QUANTILE");
        if (fraction < 0 || fraction > 1) {
            throw Words.badArguments("QUANTILE", "Percentage must be between 0.0 and 1.0");
        }
        // The resolution of Redis' estimate is only a hint, because this one is exact.
        if (arguments.hasNext()) {
            arguments.nextNumber("QUANTILE", 1, Integer.MAX_VALUE);
        }
        return budget -> new Reductions.Quantile(input, fraction, budget);
    }

    private static Function<Budget, Reduction> first(int input, Words arguments, Inputs inputs)
            throws RespException {
        SortKey order = arguments.take("BY")
                ? new SortKey(inputs.next(), !arguments.take("ASC") && arguments.take("DESC"))
                : null;
        return budget -> new Reductions.First(input, order, budget);
    }

    private static Function<Budget, Reduction> sample(int input, int size) {
        return budget -> new Reductions.Sample(input, size, budget);
    }
}
