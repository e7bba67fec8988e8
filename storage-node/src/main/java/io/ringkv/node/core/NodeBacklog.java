package io.ringkv.node.core;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.read.ReadConfirmation;
import io.ringkv.node.core.replica.ReplicaReports;
import io.ringkv.node.core.request.OperationReplies;

/**
 * The memory that pending work takes on a node. Each part has a limit in {@link NodeBounds}, and is 0 on an idle node.
 *
 * @param openRequests requests that were admitted and have no reply yet
 * @param heldValueBytes values in replies that wait for read confirmation
 * @param earlyRequestBytes requests from other nodes that refer to a view that has not arrived here
 * @param peerBytes the unacknowledged bytes of the peer with the largest backlog
 * @param transferBytes the same, for slot transfers only
 */
public record NodeBacklog(
        long openRequests,
        long heldValueBytes,
        long earlyRequestBytes,
        long peerBytes,
        long transferBytes) {

    static NodeBacklog of(
            OperationReplies replies, ReadConfirmation reads, ReplicaReports reports, Peers peers) {
        long peerBytes = 0;
        long transferBytes = 0;
        for (Peer peer : peers.all()) {
            peerBytes = Math.max(peerBytes, peer.inFlightBytes());
            transferBytes = Math.max(transferBytes, peer.transferBytes());
        }
        return new NodeBacklog(
                replies.inFlight(),
                reads.heldBytes(),
                reports.earlyBytes(),
                peerBytes,
                transferBytes);
    }

    public boolean isEmpty() {
        return openRequests + heldValueBytes + earlyRequestBytes + peerBytes + transferBytes == 0;
    }
}
