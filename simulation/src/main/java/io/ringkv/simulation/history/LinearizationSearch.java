package io.ringkv.simulation.history;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Searches for a linearization of one key's accesses. This is the algorithm of Wing and Gong (1993) with Lowe's cache
 * of configurations (2016), breadth-first along the timeline instead of depth-first.
 *
 * <p>After each return, the search keeps every configuration in which the returned access is done. Accesses are
 * linearized only when a return requires it. So the search needs memory for one moment only, however long the history
 * is. If one configuration is left, all others are forgotten. If none is left, the search has found the return that
 * cannot be linearized.
 */
final class LinearizationSearch {
    /** How often the weights are adjusted before the search tries all paths. */
    private static final int WEIGHT_ROUNDS_MAX = 50;

    /** The limit of steps for a return, if fewer steps find nothing. */
    private static final int STEPS_MAX = 20_000;

    private static final int COMPARED_MAX = 1_000;

    private final Values values;
    private final Unknowns unknowns;
    private final Transitions transitions;
    private final Effort effort;
    private final Budget budget;
    private final RegisterAccess[] timeline;
    private List<Configuration> configurations = new ArrayList<>();

    LinearizationSearch(KeyHistory history, Effort effort, Budget budget) {
        this(history, effort, new Weights(), budget);
    }

    private LinearizationSearch(KeyHistory history, Effort effort, Weights weights, Budget budget) {
        this.effort = effort;
        this.budget = budget;
        unknowns = new Unknowns(effort.counting, weights);
        values = new Values(history);
        timeline = values.timeline();
        int pendingMax = pendingMax(timeline);
        transitions = new Transitions(values, unknowns, pendingMax);
        configurations.add(new Configuration(
                SearchState.initial(values.first(), pendingMax), UnknownUsage.NOTHING));
    }

    /**
     * Like {@link #findViolation()}, but with no more effort than necessary. Accesses with an unknown outcome make a
     * search large, mostly for nothing. For nearly every history, the verdict is clear without counting them.
     */
    static @Nullable RegisterAccess findViolation(KeyHistory history, Budget budget) {
        boolean known = history.allKnown();
        if (findsLinearization(history, Effort.BEAM)
                || !known && findsLinearization(history, Effort.NARROW_BEAM_BY_UNKNOWNS)
                || !known && findsLinearization(history, Effort.WIDE_BEAM_BY_UNKNOWNS)) {
            return null;
        }
        RegisterAccess offending =
                new LinearizationSearch(history, Effort.RELAXED_UNLIMITED, budget).findViolation();
        return offending != null || known ? offending : findViolationByWeight(history, budget);
    }

    /**
     * Whether a bounded search finds a linearization. It takes a bounded time for each operation, and a failure proves
     * nothing.
     */
    private static boolean findsLinearization(KeyHistory history, Effort effort) {
        return new LinearizationSearch(history, effort, Budget.UNLIMITED).findViolation() == null;
    }

    /**
     * Searches for weights with which either a relaxed search fails or a restricted search succeeds. If no weights
     * decide, every path is tried.
     */
    private static @Nullable RegisterAccess findViolationByWeight(
            KeyHistory history, Budget budget) {
        Weights weights = new Weights();
        for (int i = 0; i < WEIGHT_ROUNDS_MAX; i++) {
            LinearizationSearch weighed =
                    new LinearizationSearch(history, Effort.RELAXED_BY_WEIGHT, weights, budget);
            RegisterAccess offending = weighed.findViolation();
            if (offending != null) {
                return offending;
            }
            UnknownUsage lightest = weighed.lightest();
            if (lightest.missesNone()
                    || new LinearizationSearch(history, Effort.LOWEST_WEIGHT, weights, budget)
                                    .findViolation()
                            == null) {
                return null;
            }
            weights.raise(lightest, weighed.unknowns.classes());
        }
        return new LinearizationSearch(history, Effort.EXHAUSTIVE, budget).findViolation();
    }

    private UnknownUsage lightest() {
        return Collections.min(
                configurations.stream().map(Configuration::usage).toList(),
                Comparator.comparingLong(UnknownUsage::weight));
    }

    private static int pendingMax(RegisterAccess[] timeline) {
        int open = 0;
        int most = 0;
        for (int at = 0; at < timeline.length; at++) {
            boolean call = timeline[at].called() == at;
            open += !call ? -1 : timeline[at].known() ? 1 : 0;
            most = Math.max(most, open);
        }
        return most;
    }

    /** Returns the access whose return cannot be linearized, or null if the history is linearizable. */
    @Nullable
    RegisterAccess findViolation() {
        int[][] retirements = values.retirements();
        for (int at = 0; at < timeline.length; at++) {
            RegisterAccess access = timeline[at];
            if (access.called() != at) {
                returned(access);
                if (configurations.isEmpty()) {
                    return access;
                }
            } else if (access.known()) {
                called(access);
            } else {
                unknowns.called(access);
            }
            for (int value : retirements[at]) {
                retireValue(value);
            }
        }
        return null;
    }

    private void called(RegisterAccess access) {
        values.called(access);
        int slot = transitions.open(access);
        configurations.replaceAll(configuration -> transitions.called(configuration, slot, access));
    }

    private void retireValue(int value) {
        values.end(value);
        List<Unknowns.EquivalenceClass> retiredClasses = unknowns.retireValue(value);
        if (retiredClasses.isEmpty()
                && configurations.stream().noneMatch(candidate -> candidate.value() == value)) {
            return;
        }
        Frontier after = new Frontier(effort.counting, effort.pathsMax, budget);
        for (Configuration candidate : configurations) {
            SearchState state = candidate.value() == value
                    ? candidate.state().withValue(Values.UNOBSERVED)
                    : candidate.state();
            after.add(new Configuration(state, unknowns.after(candidate.usage(), retiredClasses)));
        }
        configurations = after.all();
    }

    /**
     * A configuration on the path to a return, and whether the returning write was already covered in the previous
     * step.
     */
    private record Step(Configuration configuration, boolean wasCovered) {}

    private void returned(RegisterAccess access) {
        int slot = transitions.slotOf(access);
        Frontier after = returned(access, slot, effort != Effort.BEAM, effort.stepsMax);
        for (int steps = effort.stepsMax; after.isEmpty() && steps < STEPS_MAX; steps *= 4) {
            after = returned(access, slot, true, steps);
        }
        transitions.close(slot);
        configurations = after.all();
        if (configurations.size() > 1) {
            configurations = nonDominated(configurations);
        }
        if (configurations.size() > effort.beamWidth) {
            configurations = new ArrayList<>(configurations.subList(0, effort.beamWidth));
        }
    }

    /** Returns the configurations after a return, with or without using accesses of unknown outcome. */
    private Frontier returned(RegisterAccess access, int slot, boolean usesUnknowns, int stepsMax) {
        boolean write = access.kind() == RegisterAccess.Kind.WRITE;
        boolean mayBeCovered = write
                && !(values.isWrittenOnce(access.writes()) && values.required(access.writes()));
        Frontier after = new Frontier(effort.counting, effort.pathsMax, budget);
        Frontier seen = new Frontier(effort.counting, effort.pathsMax, budget);
        Deque<Step> open = new ArrayDeque<>();
        for (Configuration candidate : configurations) {
            seen.add(candidate);
            open.add(new Step(candidate, false));
        }
        while (!open.isEmpty()) {
            Step step = open.remove();
            Configuration current = step.configuration;
            if (!seen.contains(current)) {
                continue;
            }
            budget.chargeVisit(seen.size());
            if (current.done(slot)) {
                after.add(current.without(slot));
                continue;
            }
            boolean isCovered = mayBeCovered && current.covered(slot);
            if (isCovered && !step.wasCovered) {
                after.add(current.without(slot));
            }
            if (write) {
                Configuration linearized = transitions.linearize(current, slot, access);
                if (linearized != null) {
                    after.add(linearized.without(slot));
                }
            }
            if (seen.size() <= stepsMax) {
                for (Configuration next : transitions.next(current, access, usesUnknowns)) {
                    if (seen.add(next)) {
                        open.add(new Step(next, isCovered));
                    }
                }
            }
        }
        return after;
    }

    /** Removes the configurations that another one dominates. */
    private List<Configuration> nonDominated(List<Configuration> all) {
        long[] writes = transitions.slotsOf(RegisterAccess.Kind.WRITE);
        long[] swaps = transitions.slotsOf(RegisterAccess.Kind.SWAP);
        all.sort(Comparator.comparingLong(candidate -> candidate.usage().weight()));
        List<Configuration> nonDominated = new ArrayList<>();
        for (Configuration candidate : all) {
            int compared = Math.min(nonDominated.size(), COMPARED_MAX);
            boolean dominated = false;
            for (int i = 0; i < compared && !dominated; i++) {
                dominated = dominates(nonDominated.get(i), candidate, writes, swaps);
            }
            if (!dominated) {
                nonDominated.removeIf(other -> dominates(candidate, other, writes, swaps));
                nonDominated.add(candidate);
            }
        }
        return nonDominated;
    }

    private boolean dominates(
            Configuration candidate, Configuration other, long[] writes, long[] swaps) {
        return candidate.state().dominates(other.state(), writes, swaps)
                && effort.counting.dominates(candidate.usage(), other.usage());
    }
}
