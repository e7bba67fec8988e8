package io.ringkv.search.aggregate;

import java.util.function.ToDoubleFunction;

/** The statistics of the numbers in a group. Other values are ignored. */
final class Summary implements Reducer.Reduction {
    private final int input;
    private final ToDoubleFunction<Summary> result;
    private long count;
    private double sum;
    private double min = Double.POSITIVE_INFINITY;
    private double max = Double.NEGATIVE_INFINITY;

    // Welford's algorithm, which does not subtract two large sums
    private double mean;
    private double squares;

    Summary(int input, ToDoubleFunction<Summary> result) {
        this.input = input;
        this.result = result;
    }

    @Override
    public void add(ResultRow row) {
        for (Value value : row.get(input).elements()) {
            double number = value.asNumber();
            if (!Double.isNaN(number)) {
                include(number);
            }
        }
    }

    private void include(double number) {
        count++;
        sum += number;
        min = Math.min(min, number);
        max = Math.max(max, number);
        double difference = number - mean;
        mean += difference / (double) count;
        squares += difference * (number - mean);
    }

    @Override
    public Value result() {
        return Value.of(result.applyAsDouble(this));
    }

    double sum() {
        return sum;
    }

    double min() {
        return min;
    }

    double max() {
        return max;
    }

    double average() {
        return sum / (double) count;
    }

    /** That of a sample. */
    double deviation() {
        return count < 2 ? 0 : Math.sqrt(squares / (double) (count - 1));
    }
}
