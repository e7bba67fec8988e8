package io.ringkv.node.core.execution.read;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.retry.Attempt;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * Recognizes the reads that need no CONFIRM. A read is forwarded after it began, and its sender can state that no shard of its
 * node had promised a later epoch by then. If that node has one of at most three voters, it makes a majority together
 * with the primary (rule Q1). Nor does a primary ask anybody if it is the only voter.
 */
final class ImplicitConfirmation {
    private final Handshakes handshakes;
    private final LongSupplier epoch;

    ImplicitConfirmation(Handshakes handshakes, LongSupplier epoch) {
        this.handshakes = handshakes;
        this.epoch = epoch;
    }

    boolean isConfirmed(Operation read, PrimaryRole role) {
        boolean hasMajority = role.majority() == 1
                || role.majority() == 2
                        && read.isConfirmedBySender()
                        && read.epoch() <= epoch.getAsLong()
                        && isFromVoter(read, role.anyFollowers());
        return hasMajority
                && !role.hasEnded()
                && role.inOwnReplicaSet()
                && !mayOvertake(read, role);
    }

    /** A failover could not retry an earlier request of a pipeline, once a later one has its reply. */
    private static boolean mayOvertake(Operation read, PrimaryRole role) {
        Attempt attempt = read.attempt();
        return (attempt == null || attempt.isPipelined()) && !role.isDrained();
    }

    private boolean isFromVoter(Operation read, List<Follower> followers) {
        InboundPeer sender = handshakes.currentPeer(read.connection());
        for (int i = 0; sender != null && i < followers.size(); i++) {
            Follower follower = followers.get(i);
            // A voter's disk is known only for the process that this shard has connected to.
            if (follower.peer().incarnation() == sender.incarnation()
                    && follower.isVoter()
                    && follower.reachable()
                    && Shards.nodeOf(follower.peer().id()).equals(Shards.nodeOf(sender.node()))) {
                return true;
            }
        }
        return false;
    }
}
