package io.ringkv.node.server;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.StartPhase;
import io.ringkv.protocol.Reply;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A node is ready once it has joined and is in sync, so that a rolling update waits for it. It then stays ready unless it is isolated: a
 * failover or a lost coordinator would otherwise take all nodes out of a load balancer at once.
 */
final class Readiness {
    private final BooleanSupplier isIsolated;
    private final Supplier<Catalog> catalog;
    private volatile boolean wasReady;

    Readiness(BooleanSupplier isIsolated, Supplier<Catalog> catalog) {
        this.catalog = catalog;
        this.isIsolated = isIsolated;
    }

    /** Returns why the node is not ready, from its {@code STATS}; empty if it is. */
    String problem(Reply stats) {
        if (isIsolated.getAsBoolean()) {
            return "this node is isolated from most others";
        }
        if (catalog.get().settings().isLoading()) {
            return "the cluster is loading the files of Redis";
        }
        String phase = stats.field("phase");
        if (StartPhase.SERVING.name().equals(phase) && catalog.get().isKnown()) {
            wasReady = true;
        }
        if (wasReady) {
            return "";
        }
        return StartPhase.SYNCING.name().equals(phase)
                ? "this node's replicas are not in sync yet"
                : "this node has not joined its cluster since its start";
    }
}
