package io.ringkv.simulation.history;

import java.util.Arrays;

/**
 * The weight of one access in each class of unknown-outcome accesses. A path that uses no more accesses of any class
 * than were called also stays within their total weight, whatever the weights are. This condition is a single number,
 * so it is enough to keep the lightest path to each state. If no path meets it, the history is not linearizable. If a
 * path meets it by using too many accesses of some classes, those classes get heavier.
 */
final class Weights {
    private static final long INITIAL_WEIGHT = 1 << 16;

    private long[] weights = {};
    private int rounds;

    /**
     * When a write's value is retired, the write is merged into the class of unobserved writes. That must not make it
     * heavier, so unobserved writes weigh 0.
     */
    long of(int classId, RegisterAccess access) {
        if (access.kind() == RegisterAccess.Kind.WRITE && access.writes() == Values.UNOBSERVED) {
            return 0;
        }
        return classId < weights.length ? weights[classId] : INITIAL_WEIGHT;
    }

    /**
     * Raises the weight of overused classes, and lowers the others, by a smaller step in each round.
     *
     * @param classes the number of classes, which are numbered from 0
     */
    void raise(UnknownUsage usage, int classes) {
        int known = weights.length;
        weights = Arrays.copyOf(weights, Math.max(known, classes));
        Arrays.fill(weights, known, weights.length, INITIAL_WEIGHT);
        rounds++;
        for (int classId = 0; classId < weights.length; classId++) {
            long weight = weights[classId];
            long more = Math.min(weight, usage.missing(classId) * (INITIAL_WEIGHT / rounds));
            weights[classId] =
                    more > 0 ? weight + more : Math.max(1, weight - weight / (1 + rounds));
        }
    }
}
