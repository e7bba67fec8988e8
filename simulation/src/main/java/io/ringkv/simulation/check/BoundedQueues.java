package io.ringkv.simulation.check;

import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.NodeBacklog;
import io.ringkv.node.core.config.NodeBounds;

/** A node's in-flight work stays within its limits, except for the one item that crosses a limit. */
final class BoundedQueues extends Invariant {
    private static final long SLACK_BYTES = 64 << 10;

    private final NodeBounds bounds;

    BoundedQueues(NodeBounds bounds) {
        this.bounds = bounds;
    }

    @Override
    void turnEnded(String node, NodeBacklog backlog) {
        boolean bounded = backlog.openRequests() <= bounds.openOperationsMax()
                && backlog.reservedBytes() <= bounds.memoryBytes() + SLACK_BYTES
                && backlog.peerBytes() <= bounds.peerBacklogBytes() + SLACK_BYTES
                && backlog.transferBytes() <= bounds.transferInFlightBytes() + largestKeyBytes();
        if (!bounded) {
            throw broken(node + " holds " + backlog + ", and may hold " + bounds);
        }
    }

    /** A transfer sends a key together with its request ids, of which a slot admits twice the limit. */
    private long largestKeyBytes() {
        return SLACK_BYTES + 2L * bounds.slotRequestIdsMax() * StoredRequestId.FIXED_BYTES;
    }
}
