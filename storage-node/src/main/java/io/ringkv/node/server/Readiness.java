package io.ringkv.node.server;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.StartPhase;

/**
 * A node is ready once it has joined and is in sync, so that a rolling update waits for it. It then stays ready: a
 * failover or a lost coordinator would otherwise take all nodes out of a load balancer at once.
 */
final class Readiness {
    private volatile boolean wasReady;

    /** Returns why the node is not ready, from its {@code STATS}; empty if it is. */
    String problem(Reply stats) {
        String phase = stats.field("phase");
        if (StartPhase.SERVING.name().equals(phase)) {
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
