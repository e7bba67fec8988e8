package io.ringkv.node.core.execution.read;

import io.ringkv.node.core.cluster.peer.HeartbeatTargets;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.replica.GrantedLeases;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides when a CONFIRM is sent, and to which peers. The reads of an event loop turn query only as many replicas as
 * their majorities need, choosing the fastest. The message goes to all {@link HeartbeatTargets} when those are late, for leases, and as a
 * heartbeat. The choice affects only latency: {@link ReadConfirmation} counts the replies.
 */
final class ConfirmRounds {
    /** A replica that takes longer than this to confirm is late. */
    private static final long LATE_AFTER_NANOS = 5_000_000L;

    private final HeartbeatTargets targets;
    private final NodeTiming timing;
    private final Leases leases;
    private final boolean usesLeases;
    private final LongSupplier epoch;
    private final List<Peer> chosen = new ArrayList<>();
    private boolean broadcastDue;
    private long lastRound;
    private long lastBroadcastRound;
    private long lastBroadcastAt;

    ConfirmRounds(Peers peers, NodeConfig config, Leases leases, LongSupplier epoch) {
        this.targets = peers.heartbeatTargets();
        this.timing = config.timing();
        this.leases = leases;
        this.usesLeases = config.leases();
        this.epoch = epoch;
    }

    /**
     * Returns the next round number, which is also the time of sending. It stays valid if the process pauses before it
     * reads the reply.
     */
    long next(long now) {
        return Math.max(lastRound + 1, now);
    }

    /** Makes this turn send a CONFIRM to all replicas. */
    void scheduleBroadcast() {
        broadcastDue = true;
    }

    /** Makes this turn send a CONFIRM to enough peers for a majority of the role's replica set. */
    void scheduleMajority(long now, PrimaryRole role) {
        broadcastDue |= usesLeases;
        List<Follower> followers = role.anyFollowers();
        for (int i = 0; i < followers.size(); i++) {
            Peer peer = followers.get(i).peer();
            if (canConfirm(followers.get(i))
                    && !chosen.contains(peer)
                    && countFaster(now, followers, i) < role.majority() - 1) {
                chosen.add(peer);
                broadcastDue |= peer.roundTrip().nanos(now) > LATE_AFTER_NANOS;
            }
        }
    }

    /** Counts the followers that are faster than the one at the given index. The lower index wins a tie. */
    private static int countFaster(long now, List<Follower> followers, int index) {
        long ownNanos = followers.get(index).peer().roundTrip().nanos(now);
        int faster = 0;
        for (int i = 0; i < followers.size(); i++) {
            long other = followers.get(i).peer().roundTrip().nanos(now);
            faster += canConfirm(followers.get(i))
                            && (other < ownNanos || other == ownNanos && i < index)
                    ? 1
                    : 0;
        }
        return faster;
    }

    private static boolean canConfirm(Follower follower) {
        return follower.isVoter() && follower.reachable();
    }

    /** Records that reads still wait for this round, and schedules a broadcast if it is late. */
    void stillPending(long now, long round) {
        broadcastDue |= round > lastBroadcastRound && now - round > LATE_AFTER_NANOS
                || now - lastBroadcastAt > timing.confirmResendNanos();
    }

    /** @param isBusy whether this shard has requests in flight */
    void endTurn(long now, boolean isBusy) {
        if (broadcastDue
                || targets.isTestDue(now)
                || now - lastBroadcastAt > timing.heartbeatNanos()
                || leases.isConfirmDue(lastBroadcastAt)) {
            send(now, targets.choose(now, isBusy));
            broadcastDue = false;
            lastBroadcastAt = now;
            lastBroadcastRound = lastRound;
        } else if (!chosen.isEmpty()) {
            send(now, chosen);
        }
        chosen.clear();
    }

    private void send(long now, Collection<Peer> recipients) {
        lastRound = next(now);
        Request.Builder builder = Request.builder(Verb.CONFIRM)
                .tag(ReadConfirmation.CONFIRM_TAG)
                .option(Option.EPOCH, epoch.getAsLong())
                .option(Option.ROUND, lastRound);
        if (leases.onConfirmSent(lastRound)) {
            builder.option(Option.MODE, GrantedLeases.MODE);
        }
        Request confirm = builder.build();
        for (Peer peer : recipients) {
            if (peer.ready()) {
                peer.sendOneWay(confirm);
                peer.roundTrip().onSent(lastRound);
            }
        }
    }
}
