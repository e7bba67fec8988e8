package io.ringkv.node.core;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ViewFetch;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.replication.recovery.TermRecovery;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

/** Dispatches the replies of other nodes by tag: stream acknowledgements, read confirmations, and other replies. */
final class PeerReplies {
    private final Peers peers;
    private final PrimaryRoles primaryRoles;
    private final TermRecovery recovery;
    private final ReadConfirmation reads;
    private final ViewFetch fetch;

    PeerReplies(
            Peers peers,
            PrimaryRoles primaryRoles,
            TermRecovery recovery,
            ReadConfirmation reads,
            ViewFetch fetch) {
        this.peers = peers;
        this.primaryRoles = primaryRoles;
        this.recovery = recovery;
        this.reads = reads;
        this.fetch = fetch;
    }

    void reply(long now, Peer peer, Reply reply) {
        peer.markReceived(now);
        if (Peer.isStreamAck(reply)) {
            onStreamAck(now, peer, reply);
        } else if (ReadConfirmation.CONFIRM_TAG.equals(reply.tag())) {
            onConfirmReply(now, peer, reply);
        } else if (Peers.HELLO_TAG.equals(reply.tag())) {
            peers.onHelloReply(now, peer, reply);
            reads.requestConfirmation();
        } else {
            peer.passToHandler(reply);
            recovery.changed();
        }
    }

    /** Handles refusals first: the acknowledgement does not cover the records of the refused slots (rule W0). */
    private void onStreamAck(long now, Peer peer, Reply reply) {
        if (!reply.isOk()) {
            peers.drop(now, peer);
            return;
        }
        for (Item item : reply.items()) {
            primaryRoles.refused(
                    now, peer, (int) item.longField("slot", -1), item.longField("pos", -1));
        }
        peer.storeOverLimit().update(reply);
        peer.acknowledge(reply.longField("pos", 0));
        recovery.changed();
        reads.changed();
    }

    private void onConfirmReply(long now, Peer peer, Reply reply) {
        if (reply.isOk()) {
            long round = reply.longField("round", 0);
            peer.confirmed(round);
            peer.roundTrip().confirmed(now, round);
            peer.storeOverLimit().update(reply);
            long leaseEpoch = reply.longField("lease", 0);
            if (leaseEpoch > 0) {
                peer.acceptLease(new Peer.Lease(round, leaseEpoch));
            }
            reads.changed();
        } else {
            reads.refused(peer, reply.longField("epoch", 0));
            fetch.fetchIfNewer(now, peer, reply.longField("epoch", 0));
        }
    }
}
