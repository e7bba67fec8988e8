package io.ringkv.simulation.fault;

import io.ringkv.protocol.Request;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.World;

import java.util.function.Consumer;

/**
 * The state that all fault injectors share. While one replica of data or metadata may be lost, no fault may destroy
 * another. Two simultaneous losses can destroy data that only a minority still had, and RingKV makes no guarantee for
 * that case.
 */
final class FaultState {
    private final World world;
    private final SimCluster cluster;
    private final Consumer<String> trace;
    private boolean replicaLost;
    private boolean stopped;

    FaultState(World world, SimCluster cluster, Consumer<String> trace) {
        this.world = world;
        this.cluster = cluster;
        this.trace = trace;
    }

    /** Stops all faults, including those in progress. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    void trace(String what) {
        trace.accept(what);
    }

    void sendAsOperator(Request.Builder builder) {
        Request request = builder.build();
        trace("operator request: " + request);
        cluster.coordinators().sendAsOperator(request);
    }

    /**
     * Reserves the loss of one disk's data. Returns true if no other disk has lost its data; others may be lagging or
     * unavailable. The replica counts as lost until all replicas are in sync again.
     */
    boolean reserveReplicaLoss() {
        boolean allowed = !replicaLost;
        replicaLost = true;
        return allowed;
    }

    /** Reserves the loss of several replicas. Returns true if all replicas are in sync. */
    boolean reserveMultipleLosses() {
        boolean allowed = !replicaLost && allInSync();
        replicaLost |= allowed;
        return allowed;
    }

    boolean allInSync() {
        return cluster.replicas().firstOutOfSyncSlot() < 0
                && cluster.members().stream()
                        .allMatch(node ->
                                node.running() && cluster.core(node).suspectSlotCount() == 0);
    }

    /** Polls until all replicas are in sync, and then allows the next loss. */
    void awaitSync() {
        world.after(500_000_000L, () -> {
            if (allInSync()) {
                replicaLost = false;
            } else {
                awaitSync();
            }
        });
    }
}
