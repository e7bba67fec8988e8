package io.ringkv.search.aggregate;

import io.ringkv.search.document.Budget;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/** {@code SORTBY}. It is stable, and retains only the first rows. */
record SortStep(List<SortKey> keys, int rowsMax) implements Step {
    private record Ranked(ResultRow row, int arrival) {}

    SortStep limitedTo(int rows) {
        return new SortStep(keys, Math.min(rowsMax, rows));
    }

    @Override
    public Stage open(Consumer<ResultRow> next, Budget budget) {
        Comparator<Ranked> order = (one, other) -> compare(one, other, budget);
        Queue<Ranked> lastFirst = new PriorityQueue<>(order.reversed());
        PeakMemory memory = new PeakMemory(budget);
        return new Stage() {
            private int arrivals;

            @Override
            public void accept(ResultRow row) {
                Ranked ranked = new Ranked(row, arrivals++);
                if (lastFirst.size() == rowsMax) {
                    if (rowsMax == 0 || order.compare(ranked, lastFirst.element()) > 0) {
                        return;
                    }
                    memory.remove(lastFirst.remove().row.bytes());
                }
                memory.add(row.bytes());
                lastFirst.add(ranked);
            }

            @Override
            public void finish() {
                lastFirst.stream().sorted(order).forEachOrdered(ranked -> next.accept(ranked.row));
            }
        };
    }

    private int compare(Ranked one, Ranked other, Budget budget) {
        for (SortKey key : keys) {
            Value value = one.row.get(key.property());
            budget.spend(Evaluator.stepsFor(value.bytes()));
            int order = key.compare(value, other.row.get(key.property()));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(one.arrival, other.arrival);
    }
}
