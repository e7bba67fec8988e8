package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.primary.Follower;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.replica.GrantedLeases;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides when a CONFIRM is sent, and to which peers. The reads of an event loop turn query only as many replicas as
 * their majorities need, choosing the fastest. The message goes to all peers when those are late, for leases, and as a
 * heartbeat. The choice affects only latency: {@link ReadConfirmation} counts the replies.
 */
final class Rounds {
    /** A replica that takes longer than this to confirm is late. */
    private static final long PATIENCE_NANOS = 5_000_000L;

    private final Peers peers;
    private final NodeTiming timing;
    private final Leases leases;
    private final boolean byLease;
    private final LongSupplier epoch;
    private final List<Peer> chosen = new ArrayList<>();
    private boolean allAreDue;
    private long last;
    private long lastToAll;
    private long allAskedAt;

    Rounds(Peers peers, NodeConfig config, Leases leases, LongSupplier epoch) {
        this.peers = peers;
        this.timing = config.timing();
        this.leases = leases;
        this.byLease = config.leases();
        this.epoch = epoch;
    }

    /**
     * Returns the next round number, which is also the time of sending. It stays valid if the process pauses before it
     * reads the reply.
     */
    long next(long now) {
        return Math.max(last + 1, now);
    }

    /** Makes this turn send a CONFIRM to all peers. */
    void askAll() {
        allAreDue = true;
    }

    /** Makes this turn send a CONFIRM to enough peers for a majority of the role's replica set. */
    void askMajority(long now, PrimaryRole role) {
        allAreDue |= byLease;
        List<Follower> followers = role.followers();
        for (int i = 0; i < followers.size(); i++) {
            Peer peer = followers.get(i).peer();
            if (canConfirm(followers.get(i))
                    && !chosen.contains(peer)
                    && quickerThan(now, followers, i) < role.majority() - 1) {
                chosen.add(peer);
                allAreDue |= peer.roundTrip().nanos(now) > PATIENCE_NANOS;
            }
        }
    }

    /** Counts the followers that are faster than the one at the given index. The lower index wins a tie. */
    private static int quickerThan(long now, List<Follower> followers, int one) {
        long own = followers.get(one).peer().roundTrip().nanos(now);
        int quicker = 0;
        for (int i = 0; i < followers.size(); i++) {
            long other = followers.get(i).peer().roundTrip().nanos(now);
            quicker += canConfirm(followers.get(i)) && (other < own || other == own && i < one)
                    ? 1
                    : 0;
        }
        return quicker;
    }

    private static boolean canConfirm(Follower follower) {
        return follower.isVoter() && follower.reachable();
    }

    /** Records that reads still wait for this round, and schedules a broadcast if it is late. */
    void awaited(long now, long round) {
        allAreDue |= round > lastToAll && now - round > PATIENCE_NANOS
                || now - allAskedAt > timing.confirmResendNanos();
    }

    void endTurn(long now) {
        if (allAreDue || now - allAskedAt > timing.heartbeatNanos() || leases.areDue(allAskedAt)) {
            send(now, peers.all());
            allAreDue = false;
            allAskedAt = now;
            lastToAll = last;
        } else if (!chosen.isEmpty()) {
            send(now, chosen);
        }
        chosen.clear();
    }

    private void send(long now, Collection<Peer> to) {
        last = next(now);
        Request.Builder question = Request.builder(Verb.CONFIRM)
                .tag(ReadConfirmation.CONFIRM_TAG)
                .option(Option.EPOCH, epoch.getAsLong())
                .option(Option.ROUND, last);
        if (leases.ask(last)) {
            question.option(Option.MODE, GrantedLeases.MODE);
        }
        Request confirm = question.build();
        for (Peer peer : to) {
            if (peer.ready()) {
                peer.sendOneWay(confirm);
                peer.roundTrip().onSent(last);
            }
        }
    }
}
