package io.ringkv.simulation.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The frontier of the linearizability search: the best known paths to each state, in the order in which the states were
 * reached.
 */
final class Front {
    private final Map<Point, List<Spent>> ways = new LinkedHashMap<>();
    private final Counting counting;
    private final int waysMax;
    private final Budget budget;
    private int size;

    /** @param waysMax the maximum number of paths that are kept for one state; those of lowest weight stay */
    Front(Counting counting, int waysMax, Budget budget) {
        this.counting = counting;
        this.waysMax = waysMax;
        this.budget = budget;
    }

    /** Adds a configuration. Returns false if another path to the same state dominates it. */
    boolean add(Configuration one) {
        List<Spent> there = ways.computeIfAbsent(one.point(), point -> new ArrayList<>(1));
        Spent spent = one.spent();
        budget.compare(there.size());
        for (Spent other : there) {
            if (counting.asGoodAs(other, spent)) {
                return false;
            }
        }
        size -= there.size();
        there.removeIf(other -> counting.asGoodAs(spent, other));
        there.add(spent);
        boolean held = there.size() <= waysMax || dropHeaviest(there) != spent;
        size += there.size();
        return held;
    }

    private static Spent dropHeaviest(List<Spent> there) {
        int heaviest = 0;
        for (int i = 1; i < there.size(); i++) {
            heaviest = there.get(i).weight() >= there.get(heaviest).weight() ? i : heaviest;
        }
        return there.remove(heaviest);
    }

    /** Whether this very path is still kept, and was not replaced by a better one. */
    @SuppressWarnings("ReferenceEquality")
    boolean holds(Configuration one) {
        for (Spent spent : ways.getOrDefault(one.point(), List.of())) {
            if (spent == one.spent()) {
                return true;
            }
        }
        return false;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    List<Configuration> all() {
        List<Configuration> all = new ArrayList<>(size);
        ways.forEach(
                (point, there) -> there.forEach(spent -> all.add(new Configuration(point, spent))));
        return all;
    }
}
