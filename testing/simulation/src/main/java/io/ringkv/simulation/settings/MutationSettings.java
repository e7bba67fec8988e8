package io.ringkv.simulation.settings;

import io.ringkv.node.core.config.Rule;

import java.util.List;
import java.util.SplittableRandom;

/**
 * The settings for a hunt: a mutation test that disables one safety rule and searches for a violation. Most violations
 * show when all faults occur three times as often as usual. Some need a rare combination, so their hunt uses fewer
 * kinds of faults. The timing, the machines and the order of the faults stay random.
 *
 * @param drawn the settings that the seed produces without a hunt
 */
public record MutationSettings(SimSettings drawn, SplittableRandom random) {
    public static final long LONG_LEASE = 8_000_000_000L;
    private static final long CLOCK_BEHIND_MS = 10_000;

    SimSettings without(Rule rule) {
        return switch (rule) {
            case E2,
                    T1,
                    T2,
                    T4,
                    W0,
                    W2,
                    W3,
                    Q1,
                    Q1_OWN,
                    I1,
                    D1,
                    D2,
                    B2,
                    B3,
                    DOUBT,
                    F1,
                    G1,
                    G2,
                    G3,
                    G4,
                    G5,
                    G7,
                    C1,
                    X3,
                    X4,
                    X7,
                    X9,
                    X10 -> drawn.faults(drawn.faults().withTripledRates());
            // The primary must die while only the first pages of a command have reached a replica.
            case C2 -> onThreeNodes(Fault.CRASH, Fault.CUT);
            // Partitions close no client's connection, so every lost job or message counts.
            case K2, K3, K4, K5, P1, P3, P4, X6, X11 -> onThreeNodes(Fault.CUT, Fault.APART);
            // The manager must stall within a batch, and not be replaced.
            case X1, X2, X5 -> onThreeNodes(Fault.PAUSE, Fault.COORDINATOR);
            // This lease lasts longer than the cluster needs to detect a failed node.
            case E6 ->
                drawn.cluster(drawn.cluster().withLeases(LONG_LEASE))
                        .faults(drawn.faults().withTripledRates());
            // Slots are handed off to the node whose clock is behind, and back.
            case G6 ->
                drawn.cluster(withOneClockBehind(drawn.cluster())
                                .withSlots(ClusterSettings.SLOTS_MIN))
                        .faults(drawn.faults().frequent(random.split(), List.of(Fault.STOP)));
            // The node that forgot the next term must contact the old primary first. Any other node
            // would inform the primary of that term.
            case E3 -> onThreeNodes(Fault.SPLIT);
            // The old primary contacts a replica that already knows the next term, and learns of
            // the term a moment later.
            case E4, Q1_LEFT -> onThreeNodes(Fault.APART);
            // The same, but clients send conditional writes that fail against the stale state. A
            // request with an id would count as a write.
            case I4 -> onThreeNodes(Fault.APART).workload(mostConditionsFail());
            // The next write of a key replaces a leftover value, but not the row of a request id
            // while that row is kept.
            case T8 ->
                onThreeNodes(Fault.CUT, Fault.APART)
                        .workload(drawn.workload().withIdPercent(100))
                        .cluster(drawn.cluster()
                                .sized(3, 3)
                                .withSessionLifetime(ClusterSettings.LONGER_THAN_A_RUN));
        };
    }

    /**
     * Uses two nodes, because the median of three clocks would be correct. Sessions must be long enough not to expire
     * because of the clock that is behind.
     */
    public static ClusterSettings withOneClockBehind(ClusterSettings cluster) {
        return cluster.sized(2, 2)
                .withSessionLifetime(4 * CLOCK_BEHIND_MS * 1_000_000)
                .withClockBehind(CLOCK_BEHIND_MS);
    }

    /** Uses three nodes. With more, most replica sets would lack one of the three nodes that the scenario involves. */
    private SimSettings onThreeNodes(Fault... kinds) {
        return drawn.sized(3, 3).faults(drawn.faults().frequent(random.split(), List.of(kinds)));
    }

    private WorkloadSettings mostConditionsFail() {
        return drawn.workload()
                .mix(10 + random.nextInt(20), 10 + random.nextInt(10), 40 + random.nextInt(10))
                .withIdPercent(random.nextInt(30));
    }
}
