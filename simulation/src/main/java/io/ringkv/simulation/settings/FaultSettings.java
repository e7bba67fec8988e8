package io.ringkv.simulation.settings;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The faults of a run, and their rates.
 *
 * @param meanNanos the mean time between two faults of a kind; a kind that is not listed never happens
 * @param appendPercent the percentage of faulty appends to the metadata log
 */
public record FaultSettings(Map<Fault, Long> meanNanos, int appendPercent) {
    static final FaultSettings NONE = new FaultSettings(new EnumMap<>(Fault.class), 0);

    private static final long SECOND = 1_000_000_000L;

    /** A change of shards moves most slots of a node, which takes long to simulate. */
    private static final int RESHARD_SLOTS_MAX = 128;

    private static final int RESHARD_NODES_MAX = 4;

    /** @param survivesPowerCut whether an acknowledged write survives a power cut of one machine */
    static FaultSettings draw(SplittableRandom random, int replicas, boolean survivesPowerCut) {
        Map<Fault, Long> meanNanos = new EnumMap<>(Fault.class);
        for (Fault fault : Fault.values()) {
            if (fault.isRare() || fault.needsCoordinatorGroup()) {
                continue;
            }
            // Moves are slow to simulate, and would hide other faults, so two of three runs have
            // none.
            boolean happens = random.nextInt(3) == 0 == fault.movesData();
            int seconds =
                    fault.toSeconds == 0 ? 0 : random.nextInt(fault.fromSeconds, fault.toSeconds);
            if (happens && isSurvivable(fault, replicas, survivesPowerCut)) {
                meanNanos.put(fault, seconds * SECOND);
            }
        }
        return new FaultSettings(meanNanos, 5 * (1 + random.nextInt(4)));
    }

    /**
     * Adds the rare faults, each in one of six runs, and colocation in one of three.
     * A disk is lost permanently only if the other disks are a majority.
     */
    FaultSettings withRare(SplittableRandom random, ClusterSettings cluster) {
        Map<Fault, Long> extended = new EnumMap<>(Fault.class);
        extended.putAll(meanNanos);
        for (Fault fault : Fault.values()) {
            if (fault.isRare() && random.nextInt(fault == Fault.COLOCATE ? 3 : 6) == 0) {
                long mean = random.nextInt(fault.fromSeconds, fault.toSeconds) * SECOND;
                boolean isTooSlow = fault == Fault.RESHARD
                        && (cluster.slots() > RESHARD_SLOTS_MAX
                                || cluster.nodes() > RESHARD_NODES_MAX);
                if (!isTooSlow && isSurvivable(fault, cluster.replicas(), true)) {
                    extended.put(fault, mean);
                }
            }
        }
        return new FaultSettings(extended, appendPercent);
    }

    /** Adds the faults that need several coordinators, each in two of three runs. */
    FaultSettings withGroupFaults(SplittableRandom random) {
        Map<Fault, Long> extended = new EnumMap<>(Fault.class);
        extended.putAll(meanNanos);
        for (Fault fault : List.of(Fault.COORDINATOR_CUT, Fault.COORDINATOR_MEMBERS)) {
            boolean happens = random.nextInt(3) != 0;
            if (happens) {
                extended.put(fault, random.nextInt(fault.fromSeconds, fault.toSeconds) * SECOND);
            }
        }
        return new FaultSettings(extended, appendPercent);
    }

    /** Returns the settings without faults that need several coordinators. */
    FaultSettings withoutGroupFaults() {
        return only(fault -> !fault.needsCoordinatorGroup());
    }

    /** Returns the settings without faults that the cluster does not guarantee to survive. */
    FaultSettings survivable(int replicas, boolean survivesPowerCut) {
        return only(fault -> isSurvivable(fault, replicas, survivesPowerCut));
    }

    private static boolean isSurvivable(Fault fault, int replicas, boolean survivesPowerCut) {
        return switch (fault) {
            case WIPE, WIPE_MAJORITY, OLD_COPY, REMOVE -> replicas >= 3;
            case POWER, ALL_POWER, SYNC_ERROR -> survivesPowerCut;
            default -> true;
        };
    }

    /** Keeps only these of the present faults. */
    FaultSettings only(Predicate<Fault> isKept) {
        Map<Fault, Long> filtered = new EnumMap<>(Fault.class);
        filtered.putAll(meanNanos);
        filtered.keySet().removeIf(isKept.negate());
        return new FaultSettings(filtered, appendPercent);
    }

    /** Returns settings with exactly these kinds of faults, at nearly their highest rates. */
    FaultSettings frequent(SplittableRandom random, Collection<Fault> kinds) {
        Map<Fault, Long> means = new EnumMap<>(Fault.class);
        kinds.forEach(fault ->
                means.put(fault, (fault.fromSeconds + random.nextInt(fault.fromSeconds)) * SECOND));
        return new FaultSettings(means, appendPercent);
    }

    /**
     * Returns settings with three times as many faults. A disabled safety rule causes violations mostly where faults
     * overlap.
     */
    FaultSettings withTripledRates() {
        Map<Fault, Long> shorter = new EnumMap<>(Fault.class);
        meanNanos.forEach((fault, mean) -> shorter.put(fault, mean / 3));
        return new FaultSettings(shorter, appendPercent);
    }

    boolean has(Fault fault) {
        return meanNanos.containsKey(fault);
    }

    /** Returns the percentage of faulty appends to the log. */
    public int appendFaultPercent() {
        return has(Fault.APPEND) ? appendPercent : 0;
    }

    @Override
    public String toString() {
        return meanNanos.isEmpty()
                ? "none"
                : meanNanos.entrySet().stream()
                        .map(entry -> entry.getKey() == Fault.APPEND
                                ? entry.getKey() + " " + appendPercent + " %"
                                : entry.getKey() + " every " + entry.getValue() / SECOND + " s")
                        .collect(Collectors.joining(", "));
    }
}
