package io.ringkv.search.aggregate;

import io.ringkv.search.document.Budget;
import io.ringkv.search.query.SearchException;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * {@code GROUPBY}. Groups keep the order of their first rows. A row with a list is in the group of each element.
 *
 * @param results the keys, then the reducers, then what later steps add
 */
record GroupStep(List<Integer> keys, List<Reducer> reducers, Properties results) implements Step {
    private static final int GROUP_BYTES = 96;
    private static final int REDUCTION_BYTES = 128;

    @Override
    public Stage open(Consumer<ResultRow> next, Budget budget) {
        Map<Value, List<Reducer.Reduction>> groups = new LinkedHashMap<>();
        return new Stage() {
            @Override
            public void accept(ResultRow row) {
                long steps = reducers.stream()
                        .mapToLong(reducer -> reducer.steps(row))
                        .sum();
                forEachKey(row, key -> {
                    budget.spend(steps + Evaluator.stepsFor(key.bytes()));
                    groups.computeIfAbsent(key, any -> newGroup(key, groups.size(), budget))
                            .forEach(reduction -> reduction.add(row));
                });
            }

            @Override
            public void finish() {
                groups.forEach((key, group) -> {
                    budget.spend(1L + results.size());
                    next.accept(toRow(key, group));
                });
            }
        };
    }

    /** Counts through all combinations of the elements. */
    private void forEachKey(ResultRow row, Consumer<Value> action) {
        List<List<Value>> choices =
                keys.stream().map(key -> choicesOf(row.get(key))).toList();
        long combinations = 1;
        for (List<Value> ofKey : choices) {
            combinations *= ofKey.size();
            requireFewGroups(combinations);
        }
        for (int combination = 0; combination < combinations; combination++) {
            List<Value> key = new ArrayList<>(choices.size());
            int rest = combination;
            for (List<Value> ofKey : choices) {
                key.add(ofKey.get(rest % ofKey.size()));
                rest /= ofKey.size();
            }
            action.accept(Value.of(key));
        }
    }

    private static List<Value> choicesOf(Value value) {
        return value.elements().isEmpty() ? List.of(Value.NULL) : value.elements();
    }

    private static void requireFewGroups(long groups) {
        if (groups > Pipeline.ROWS_MAX) {
            throw new SearchException(
                    "ERR GROUPBY may produce at most " + Pipeline.ROWS_MAX + " groups");
        }
    }

    private List<Reducer.Reduction> newGroup(Value key, int earlierGroups, Budget budget) {
        requireFewGroups(earlierGroups + 1L);
        budget.reserve(GROUP_BYTES + key.bytes() + (long) REDUCTION_BYTES * reducers.size());
        return reducers.stream().map(reducer -> reducer.start().apply(budget)).toList();
    }

    private ResultRow toRow(Value key, List<Reducer.Reduction> group) {
        ResultRow row = results.newRow(List.of());
        for (int i = 0; i < keys.size(); i++) {
            row.set(i, key.elements().get(i));
        }
        for (int i = 0; i < group.size(); i++) {
            row.set(keys.size() + i, group.get(i).result());
        }
        return row;
    }
}
