package io.ringkv.simulation.settings;

import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rule;

import java.util.List;
import java.util.SplittableRandom;

/**
 * The settings for a hunt: a mutation test that disables one safety rule and searches for a violation. Most violations
 * show when all faults occur three times as often as usual. Some need a rare combination, so their hunt uses fewer
 * kinds of faults. The timing, the machines and the order of the faults stay random.
 *
 * @param drawn the settings that the seed produces without a hunt, but with few slots, which is faster
 */
public record MutationSettings(SimSettings drawn, SplittableRandom random) {
    public static final long LONG_LEASE = 8_000_000_000L;
    private static final long CLOCK_BEHIND_MS = 10_000;

    /** Tombstones are purged four times in the lifetime of a session. */
    private static final long SHORT_SESSION_NANOS = 8_000_000_000L;

    SimSettings without(Rule rule) {
        return faultsFor(rule).layout(layoutFor(rule));
    }

    /** The other rules are those of slots with different primaries. */
    private static Layout layoutFor(Rule rule) {
        return switch (rule) {
            case G8, O3, O4, O5, O6, O7, O8, S1, S2, S3, S4, S5, S6, S7, S8, S9 -> Layout.COLOCATED;
            // Only relaxed lets one pipeline have requests in flight to several slots, and splits
            // reads.
            case G9, R3, R4, R6, X10 -> Layout.RELAXED;
            default -> Layout.SPREAD;
        };
    }

    private SimSettings faultsFor(Rule rule) {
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
                    D2,
                    B2,
                    B3,
                    G2,
                    G3,
                    G5,
                    G7,
                    C1,
                    X3,
                    X4,
                    X7,
                    X10 -> overlapping(drawn);
            // A replica must refuse a record, or catch up, just before its primary fails.
            case S1, S2, S3, S4, S5, S6, S7, S8, S9 ->
                overlapping(onThreeNodes(Fault.CRASH, Fault.CUT, Fault.FULL_DISK, Fault.COLOCATE));
            // The primary must die while only the first pages of a command have reached a replica.
            case C2, C3 -> onThreeNodes(Fault.CRASH, Fault.CUT);
            // Partitions close no client's connection, so every lost job or message counts.
            case K2, K3, K5, P1, P3, P4, X6 -> onThreeNodes(Fault.CUT, Fault.APART);
            // These are races between messages. Faults of nodes would leave fewer of them.
            case G8, G9, K4, N3, X11 -> onThreeNodes(Fault.LEADER);
            // A restarted primary must still be reconciling its index.
            case N1 -> overlapping(onThreeNodes(Fault.CRASH));
            // A replaced primary must still answer for its slots.
            case N2 -> overlapping(onThreeNodes(Fault.CUT, Fault.APART, Fault.PAUSE));
            // The reply to a committed transaction must be lost.
            case X9 -> overlapping(onThreeNodes(Fault.CONNECTION));
            // The replies to a pipeline must be lost.
            case O3, O4, O5, O6, O7, O8 ->
                overlapping(onThreeNodes(Fault.CONNECTION).sized(3, 1));
            case O1, O2, R1, R3, R4, R5, R6 -> overlapping(onThreeNodes(Fault.CONNECTION));
            // The only replica that has a write must restart before the retry.
            case R2 -> overlapping(overlapping(onThreeNodes(Fault.CRASH, Fault.CUT)));
            // A write would replace the lost value before anyone misses it.
            case F1 -> onThreeNodes(Fault.SPLIT).workload(mostlyReads());
            // The disk must lose a write that only one other replica has, while that one is down.
            case DOUBT -> overlapping(onThreeNodes(Fault.OLD_COPY, Fault.CRASH));
            // A partitioned primary must serve a read after a write that no replica gets, which
            // takes a lease.
            case G4 ->
                onThreeNodes(Fault.SPLIT)
                        .cluster(drawn.cluster()
                                .sized(3, 3)
                                .withLeases(NodeTiming.DEFAULT.leaseNanos()));
            // A replica must refuse the second row of an operation.
            case G1 -> overlapping(overlapping(onThreeNodes(Fault.FULL_DISK)));
            // A delete must wait for a replica that died unnoticed, until after the next purge.
            case D1 ->
                overlapping(onThreeNodes(Fault.POWER))
                        .workload(deletesAtLevelAll())
                        .cluster(drawn.cluster()
                                .sized(3, 3)
                                .withSessionLifetime(SHORT_SESSION_NANOS));
            // The manager must stall within a batch, and not be replaced.
            case X1, X2, X5 -> onThreeNodes(Fault.PAUSE, Fault.COORDINATOR);
            // This lease lasts longer than the cluster needs to detect a failed node.
            case E6 -> overlapping(drawn.cluster(drawn.cluster().withLeases(LONG_LEASE)));
            // Slots are handed off to the node whose clock is behind, and back.
            case G6 ->
                drawn.cluster(withOneClockBehind(drawn.cluster()))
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

    private static SimSettings overlapping(SimSettings settings) {
        return settings.faults(settings.faults().withTripledRates());
    }

    private WorkloadSettings mostlyReads() {
        return drawn.workload().mix(80 + random.nextInt(10), 5, 2);
    }

    /** A second client would overwrite the tombstone for which the first one waits. */
    private WorkloadSettings deletesAtLevelAll() {
        return drawn.workload()
                .mix(random.nextInt(10), 40 + random.nextInt(10), 0)
                .withIdPercent(100)
                .atLevelAll(0, 100)
                .clients(1);
    }

    private WorkloadSettings mostConditionsFail() {
        return drawn.workload()
                .mix(10 + random.nextInt(20), 10 + random.nextInt(10), 40 + random.nextInt(10))
                .withIdPercent(random.nextInt(30));
    }
}
