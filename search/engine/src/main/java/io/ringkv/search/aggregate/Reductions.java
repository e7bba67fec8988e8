package io.ringkv.search.aggregate;

import com.dynatrace.hash4j.hashing.Hashing;

import io.ringkv.search.document.Budget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The reducers besides those of {@link Summary}. */
final class Reductions {
    private Reductions() {}

    static final class Count implements Reducer.Reduction {
        private double count;

        @Override
        public void add(ResultRow row) {
            count++;
        }

        @Override
        public Value result() {
            return Value.of(count);
        }
    }

    static final class Distinct implements Reducer.Reduction {
        private static final int ENTRY_BYTES = 56;

        private final int input;
        private final Function<Set<Value>, Value> result;
        private final Budget budget;
        private final Set<Value> values = new LinkedHashSet<>();

        Distinct(int input, Function<Set<Value>, Value> result, Budget budget) {
            this.input = input;
            this.result = result;
            this.budget = budget;
        }

        @Override
        public void add(ResultRow row) {
            for (Value value : row.get(input).elements()) {
                if (!value.isNull() && values.add(value)) {
                    budget.reserve(ENTRY_BYTES + value.bytes());
                }
            }
        }

        @Override
        public Value result() {
            return result.apply(values);
        }
    }

    /** By the nearest rank, so that the result is one of the numbers. */
    static final class Quantile implements Reducer.Reduction {
        private final int input;
        private final double fraction;
        private final Budget budget;
        private double[] numbers = new double[1];
        private int count;

        Quantile(int input, double fraction, Budget budget) {
            this.input = input;
            this.fraction = fraction;
            this.budget = budget;
        }

        @Override
        public void add(ResultRow row) {
            for (Value value : row.get(input).elements()) {
                if (count == numbers.length) {
                    budget.reserve((long) Double.BYTES * count);
                    numbers = Arrays.copyOf(numbers, 2 * count);
                }
                numbers[count] = value.asNumber();
                count += Double.isNaN(numbers[count]) ? 0 : 1;
            }
        }

        @Override
        public Value result() {
            budget.spend(count);
            Arrays.sort(numbers, 0, count);
            return Value.of(
                    count == 0
                            ? Double.NaN
                            : numbers[Math.max(0, (int) Math.ceil(fraction * count) - 1)]);
        }
    }

    static final class First implements Reducer.Reduction {
        private final int input;
        private final @Nullable SortKey order;
        private final PeakMemory memory;
        private @Nullable Value rank;
        private Value first = Value.NULL;

        /** @param order null for that of the rows */
        First(int input, @Nullable SortKey order, Budget budget) {
            this.input = input;
            this.order = order;
            this.memory = new PeakMemory(budget);
        }

        @Override
        public void add(ResultRow row) {
            Value candidate = order == null ? Value.NULL : row.get(order.property());
            if (rank == null || (order != null && order.compare(candidate, rank) < 0)) {
                rank = candidate;
                first = row.get(input);
                memory.clear();
                memory.add(candidate.bytes() + first.bytes());
            }
        }

        @Override
        public Value result() {
            return first;
        }
    }

    /** Reservoir sampling with a hash for a random number, so the same rows give the same sample. */
    static final class Sample implements Reducer.Reduction {
        private final int input;
        private final int size;
        private final PeakMemory memory;
        private final List<Value> sample = new ArrayList<>();
        private long seen;

        Sample(int input, int size, Budget budget) {
            this.input = input;
            this.size = size;
            this.memory = new PeakMemory(budget);
        }

        @Override
        public void add(ResultRow row) {
            for (Value value : row.get(input).elements()) {
                if (!value.isNull()) {
                    offer(value);
                }
            }
        }

        private void offer(Value value) {
            seen++;
            long position = Math.floorMod(
                    Hashing.xxh3_64().hashLongLongToLong(seen, value.hashCode()), seen);
            if (sample.size() < size) {
                memory.add(value.bytes());
                sample.add(value);
            } else if (position < size) {
                memory.remove(sample.set((int) position, value).bytes());
                memory.add(value.bytes());
            }
        }

        @Override
        public Value result() {
            return Value.of(sample);
        }
    }
}
