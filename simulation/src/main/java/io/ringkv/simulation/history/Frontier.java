package io.ringkv.simulation.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The frontier of the linearizability search: the best known paths to each state, in the order in which the states were
 * reached.
 */
final class Frontier {
    private final Map<SearchState, List<UnknownUsage>> paths = new LinkedHashMap<>();
    private final Counting counting;
    private final int pathsMax;
    private final Budget budget;
    private int size;

    /** @param pathsMax the maximum number of paths that are kept for one state; those of lowest weight stay */
    Frontier(Counting counting, int pathsMax, Budget budget) {
        this.counting = counting;
        this.pathsMax = pathsMax;
        this.budget = budget;
    }

    /** Adds a configuration. Returns false if another path to the same state dominates it. */
    boolean add(Configuration configuration) {
        List<UnknownUsage> pathsToState =
                paths.computeIfAbsent(configuration.state(), state -> new ArrayList<>(1));
        UnknownUsage usage = configuration.usage();
        budget.chargeComparisons(pathsToState.size());
        for (UnknownUsage other : pathsToState) {
            if (counting.dominates(other, usage)) {
                return false;
            }
        }
        size -= pathsToState.size();
        pathsToState.removeIf(other -> counting.dominates(usage, other));
        pathsToState.add(usage);
        boolean retained = pathsToState.size() <= pathsMax || dropHeaviest(pathsToState) != usage;
        size += pathsToState.size();
        return retained;
    }

    private static UnknownUsage dropHeaviest(List<UnknownUsage> pathsToState) {
        int heaviest = 0;
        for (int i = 1; i < pathsToState.size(); i++) {
            heaviest =
                    pathsToState.get(i).weight() >= pathsToState.get(heaviest).weight()
                            ? i
                            : heaviest;
        }
        return pathsToState.remove(heaviest);
    }

    /** Whether this very path is still kept, and was not replaced by a better one. */
    @SuppressWarnings("ReferenceEquality")
    boolean contains(Configuration configuration) {
        for (UnknownUsage usage : paths.getOrDefault(configuration.state(), List.of())) {
            if (usage == configuration.usage()) {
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
        paths.forEach((state, pathsToState) ->
                pathsToState.forEach(usage -> all.add(new Configuration(state, usage))));
        return all;
    }
}
