package io.ringkv.node.core;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.request.pending.OperationReplies;

/**
 * The memory that pending work takes on a node. Each part has a limit in {@link NodeBounds}, and is 0 on an idle node.
 *
 * @param openRequests requests that were admitted and have no reply yet
 * @param reservedBytes what these requests, their replies and their replication have reserved
 * @param peerBytes the unacknowledged bytes of the peer with the largest backlog
 * @param transferBytes the same, for slot transfers only
 */
public record NodeBacklog(
        long openRequests, long reservedBytes, long peerBytes, long transferBytes) {

    static NodeBacklog of(OperationReplies replies, MemoryAccount memory, Peers peers) {
        long peerBytes = 0;
        long transferBytes = 0;
        for (Peer peer : peers.all()) {
            peerBytes = Math.max(peerBytes, peer.inFlightBytes());
            transferBytes = Math.max(transferBytes, peer.transferBytes());
        }
        return new NodeBacklog(
                replies.inFlight(),
                memory.used(Purpose.REQUESTS)
                        + memory.used(Purpose.COMMANDS)
                        + memory.used(Purpose.SCANS)
                        + memory.used(Purpose.REPLIES)
                        + memory.used(Purpose.REPLICATION),
                peerBytes,
                transferBytes);
    }

    public boolean isEmpty() {
        return openRequests + reservedBytes + peerBytes + transferBytes == 0;
    }
}
