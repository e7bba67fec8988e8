package io.ringkv.simulation.history;

import java.util.Arrays;

/**
 * The weight of one access in each class of unknown-outcome accesses. A path that uses no more accesses of any class
 * than were called also stays within their total weight, whatever the weights are. This condition is a single number,
 * so it is enough to keep the lightest path to each state. If no path meets it, the history is not linearizable. If a
 * path meets it by using too many accesses of some classes, those classes get heavier.
 */
final class Weights {
    private static final long FIRST = 1 << 16;

    private long[] weights = {};
    private int rounds;

    /**
     * When a write's value is retired, the write is merged into the class of unobserved writes. That must not make it
     * heavier, so unobserved writes weigh 0.
     */
    long of(int kin, Act act) {
        if (act.kind() == Act.Kind.WRITE && act.writes() == Values.UNASKED) {
            return 0;
        }
        return kin < weights.length ? weights[kin] : FIRST;
    }

    /**
     * Raises the weight of overused classes, and lowers the others, by a smaller step in each round.
     *
     * @param classes the number of classes, which are numbered from 0
     */
    void raise(Spent spent, int classes) {
        int known = weights.length;
        weights = Arrays.copyOf(weights, Math.max(known, classes));
        Arrays.fill(weights, known, weights.length, FIRST);
        rounds++;
        for (int kin = 0; kin < weights.length; kin++) {
            long weight = weights[kin];
            long more = Math.min(weight, spent.missing(kin) * (FIRST / rounds));
            weights[kin] = more > 0 ? weight + more : Math.max(1, weight - weight / (1 + rounds));
        }
    }
}
