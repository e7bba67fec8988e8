package io.ringkv.simulation.history;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The accesses with an unknown outcome that were called so far. They never return, so accesses with the same effect are
 * interchangeable. They form an equivalence class, and a configuration counts how many of each class it used.
 */
final class Unknowns {
    /** A class of accesses with the same effect. */
    final class EquivalenceClass {
        private final int number;
        private final RegisterAccess access;
        private final long weight;
        private int called;
        private @Nullable EquivalenceClass mergedInto;

        private EquivalenceClass(int number, RegisterAccess access) {
            this.number = number;
            this.access = access;
            weight = weights.of(number, access);
        }

        /** Returns a representative of the class. */
        RegisterAccess access() {
            return access;
        }

        boolean isAvailable(Configuration configuration) {
            return switch (counting) {
                case NONE -> true;
                case WEIGHED ->
                    weight == 0 || configuration.usage().weight() + weight <= calledWeight;
                case EACH -> hasUnused(configuration);
            };
        }

        private boolean hasUnused(Configuration configuration) {
            return called > configuration.usage().used(number);
        }

        /** Returns the configuration after one more access of this class. */
        Configuration use(Configuration before) {
            return counting == Counting.NONE
                    ? before
                    : before.withUsage(before.usage().plus(number, weight, hasUnused(before)));
        }
    }

    private record EffectKey(RegisterAccess.Kind kind, int observes, int writes) {}

    private final Counting counting;
    private final Weights weights;
    private final Map<EffectKey, EquivalenceClass> all = new HashMap<>();
    private final Map<Integer, List<EquivalenceClass>> byValue = new HashMap<>();
    private final List<EquivalenceClass> live = new ArrayList<>();
    private long calledWeight;

    Unknowns(Counting counting, Weights weights) {
        this.counting = counting;
        this.weights = weights;
    }

    /**
     * Returns the number of classes so far. They are numbered from 0, in the same order in every search of a history.
     */
    int classes() {
        return all.size();
    }

    /** Returns the classes that have a called access and can still be used. */
    List<EquivalenceClass> live() {
        return live;
    }

    void called(RegisterAccess access) {
        EquivalenceClass equivalenceClass = equivalenceClass(access);
        if (equivalenceClass.mergedInto != null) {
            equivalenceClass = equivalenceClass.mergedInto;
        }
        calledWeight += equivalenceClass.weight;
        if (equivalenceClass.called++ == 0) {
            live.add(equivalenceClass);
        }
    }

    private EquivalenceClass equivalenceClass(RegisterAccess access) {
        return all.computeIfAbsent(
                new EffectKey(access.kind(), access.observes(), access.writes()), key -> {
                    EquivalenceClass equivalenceClass = new EquivalenceClass(all.size(), access);
                    int value = access.kind() == RegisterAccess.Kind.WRITE
                            ? access.writes()
                            : access.observes();
                    byValue.computeIfAbsent(value, any -> new ArrayList<>()).add(equivalenceClass);
                    return equivalenceClass;
                });
    }

    /**
     * Retires a value that no access can observe any more. Its writes are merged into the class of unobserved writes,
     * and the accesses that require it can no longer take effect.
     */
    List<EquivalenceClass> retireValue(int value) {
        List<EquivalenceClass> retiredClasses = byValue.getOrDefault(value, List.of());
        for (EquivalenceClass equivalenceClass : retiredClasses) {
            if (equivalenceClass.access.kind() == RegisterAccess.Kind.WRITE) {
                EquivalenceClass unobserved = equivalenceClass(
                        equivalenceClass.access.withValues(RegisterAccess.NONE, Values.UNOBSERVED));
                if (unobserved.called == 0 && equivalenceClass.called > 0) {
                    live.add(unobserved);
                }
                unobserved.called += equivalenceClass.called;
                equivalenceClass.mergedInto = unobserved;
            }
        }
        live.removeAll(retiredClasses);
        return retiredClasses;
    }

    /**
     * Returns the usage after {@link #retireValue}. If all classes share one weight limit, called and used accesses keep their
     * weight.
     */
    UnknownUsage after(UnknownUsage before, List<EquivalenceClass> retired) {
        UnknownUsage after = before;
        boolean each = counting == Counting.EACH;
        for (EquivalenceClass equivalenceClass : retired) {
            long weight = each ? equivalenceClass.weight : 0;
            EquivalenceClass mergedInto = equivalenceClass.mergedInto;
            after = mergedInto == null
                    ? after.withoutClass(equivalenceClass.number, weight)
                    : after.withClassMerged(
                            equivalenceClass.number,
                            weight,
                            mergedInto.number,
                            each ? mergedInto.weight : 0);
        }
        return after;
    }
}
