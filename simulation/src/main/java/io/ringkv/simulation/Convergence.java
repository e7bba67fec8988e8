package io.ringkv.simulation;

import io.ringkv.node.core.NodeCore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.settings.NetworkSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The state that a cluster must reach within {@link #boundNanos} after the last fault: all replicas are identical. */
public final class Convergence {
    private static final long SECOND = 1_000_000_000L;
    private static final long DOWNTIME_NANOS_MAX = 8 * SECOND;
    private static final long RESTART_WAIT_NANOS = 60 * SECOND;
    private static final long NODE_TIMEOUT_NANOS = 3 * SECOND;
    private static final int MOVE_BATCHES = SlotSet.SLOTS / 512;
    private static final long MOVES_NANOS = 2 * (2 * SECOND + MOVE_BATCHES * SECOND);
    private static final long GRACE_PERIOD_NANOS = NODE_TIMEOUT_NANOS + 2 * SECOND;

    private final SimSettings settings;
    private final SimCluster cluster;

    public Convergence(SimSettings settings, SimCluster cluster) {
        this.settings = settings;
        this.cluster = cluster;
    }

    /**
     * Returns how long after the last fault every slot must be served by in-sync replicas. The bound is the sum of
     * these times: the last process restarts, and the others detect a machine that lost power. A coordinator that has
     * just started declares no node DOWN during its grace period (rule M2). If suspect stores leave no majority, the
     * cluster first waits as long as an operator would. Term recovery and a full sync of all data need some more round
     * trips, perhaps on a slow link. Slot moves start when no node has joined for a while. They run in batches, and
     * earlier moves may have to be cancelled first.
     */
    long boundNanos() {
        NetworkSettings network = settings.network();
        long roundTrip = 2
                * 21
                * network.delayNanosMax()
                * (network.slowNode() == 0 ? 1 : network.slowFactor());
        return DOWNTIME_NANOS_MAX
                + network.silentBreakNanos()
                + GRACE_PERIOD_NANOS
                + RESTART_WAIT_NANOS
                + 2 * NODE_TIMEOUT_NANOS
                + MOVES_NANOS
                + (40 + 6 * MOVE_BATCHES) * roundTrip;
    }

    boolean everySlotServed() {
        View view = cluster.view();
        return view.formed()
                && cluster.members().stream()
                        .allMatch(node -> node.running()
                                && cluster.core(node).recovering() == 0
                                && cluster.core(node).epoch() == view.epoch());
    }

    public boolean reached() {
        return everySlotServed()
                && cluster.view().format() == Formats.CURRENT
                && cluster.replicas().firstOutOfSyncSlot() < 0
                && hasNoSuspectSlots()
                && hasNoBacklog()
                && cluster.hasNoSurplusShards()
                && cluster.coordinators().slotsToMove() == 0;
    }

    private boolean hasNoSuspectSlots() {
        return cluster.members().stream()
                .allMatch(node -> cluster.core(node).suspectSlotCount() == 0);
    }

    private boolean hasNoBacklog() {
        return cluster.members().stream()
                .allMatch(node -> cluster.core(node).backlog().isEmpty());
    }

    /** Throws {@link SafetyViolation} if replicas differ. Replicas that are still catching up are ignored. */
    void requireInSyncReplicasEqual() {
        int slot = cluster.replicas().differingSlot();
        if (slot >= 0) {
            throw replicasDiffer("slot " + slot + "; " + diagnosis());
        }
    }

    /** Throws {@link SafetyViolation} if a scrub repaired anything, because no injected fault corrupts rows silently. */
    void requireNothingRepaired() {
        if (cluster.mismatches() > 0) {
            throw replicasDiffer("scrubs found " + cluster.mismatches() + " replicas that differ");
        }
    }

    /** Throws {@link SafetyViolation} if two replicas of a slot differ in any byte. */
    public void requireEqualBytes() {
        for (RowSpace space : List.of(RowSpace.DATA, RowSpace.REQUEST, RowSpace.TOMBSTONE)) {
            Map<String, String> allRows = new TreeMap<>();
            for (SimHost node : cluster.members()) {
                cluster.disks().rows(node, space).forEach((key, row) -> {
                    if (!belongsOn(node, key)) {
                        return;
                    }
                    String before = allRows.putIfAbsent(key, row);
                    if (before != null && !before.equals(row)) {
                        throw mismatch(space, key, before, node.name() + " has " + row);
                    }
                });
            }
            requireEverywhere(space, allRows);
        }
    }

    private void requireEverywhere(RowSpace space, Map<String, String> allRows) {
        for (SimHost node : cluster.members()) {
            Map<String, String> rows = cluster.disks().rows(node, space);
            allRows.forEach((key, row) -> {
                if (belongsOn(node, key) && !rows.containsKey(key)) {
                    throw mismatch(space, key, row, node.name() + " has nothing");
                }
            });
        }
    }

    private boolean belongsOn(SimHost node, String slotAndKey) {
        int slot = Integer.parseInt(slotAndKey.substring(0, slotAndKey.indexOf(' ')));
        Assignment assignment = cluster.view().assignment(slot);
        return assignment != null && assignment.voter(node.name()) != null;
    }

    private static SafetyViolation replicasDiffer(String how) {
        return new SafetyViolation("replicas differ: " + how);
    }

    private static SafetyViolation mismatch(RowSpace space, String key, String one, String other) {
        return replicasDiffer(
                "the " + space + " row of slot and key " + key + ": one has " + one + ", " + other);
    }

    /** Explains why the cluster has not converged, for traces. */
    String diagnosis() {
        View view = cluster.view();
        StringBuilder diagnosis = new StringBuilder("the view has epoch " + view.epoch() + ", and "
                + cluster.coordinators().slotsToMove() + " slots remain to be moved");
        int slot = Math.max(0, cluster.replicas().firstOutOfSyncSlot());
        for (SimHost node : cluster.members()) {
            diagnosis.append("\n    ").append(node.name());
            if (node.running()) {
                NodeCore core = cluster.core(node);
                diagnosis
                        .append(" epoch ")
                        .append(core.epoch())
                        .append(", recovering ")
                        .append(core.recovering())
                        .append(", suspect slots ")
                        .append(core.suspectSlotCount())
                        .append(", ")
                        .append(core.backlog())
                        .append(", slot ")
                        .append(slot)
                        .append(": ")
                        .append(core.describe(slot));
            } else {
                diagnosis.append(" is down");
            }
        }
        return diagnosis.toString();
    }
}
