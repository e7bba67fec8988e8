package io.ringkv.node.core.cluster.peer;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the peers that get a shard's heartbeats and broadcast confirmations. If all did, the messages of an idle cluster
 * would grow with the square of the shards. So only the first shard of each node, and the replicas of this shard's slots, always
 * get them. The other connections are tested in turn, or when there is a reason to.
 */
public final class HeartbeatTargets {
    private static final class Other {
        final Peer peer;
        final Peer firstOfNode;
        long testedAt = Long.MIN_VALUE;

        Other(Peer peer, Peer firstOfNode) {
            this.peer = peer;
            this.firstOfNode = firstOfNode;
        }
    }

    private final NodeConfig config;
    private final List<Peer> regular = new ArrayList<>();
    private Map<Peer, Other> others = new LinkedHashMap<>();
    private long turn;
    private long nextTestAt = Long.MIN_VALUE;

    HeartbeatTargets(NodeConfig config) {
        this.config = config;
    }

    void update(View view, Map<String, Peer> peers) {
        Set<String> replicas = new LinkedHashSet<>();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            if (assigned.assignment().primary().equals(config.id())) {
                assigned.assignment().voters().forEach(voter -> replicas.add(voter.node()));
            }
        }
        Map<Peer, Other> before = others;
        others = new LinkedHashMap<>();
        regular.clear();
        for (Peer peer : peers.values()) {
            if (Shards.indexOf(peer.id()) == 0 || replicas.contains(peer.id())) {
                regular.add(peer);
            } else {
                Peer first = peers.getOrDefault(Shards.nodeOf(peer.id()), peer);
                others.put(peer, before.getOrDefault(peer, new Other(peer, first)));
            }
        }
    }

    /** Whether it is time to test the other connections. */
    public boolean isTestDue(long now) {
        return !others.isEmpty() && now >= nextTestAt;
    }

    /**
     * Returns the recipients of a heartbeat. A peer that is left out counts as heard from when its node was.
     *
     * @param isBusy whether requests are in flight, which may depend on any connection
     */
    public List<Peer> choose(long now, boolean isBusy) {
        if (!isTestDue(now)) {
            return regular;
        }
        long heartbeatNanos = config.timing().heartbeatNanos();
        nextTestAt = now + heartbeatNanos;
        List<Peer> chosen = new ArrayList<>(regular);
        long untilTurn = turn++ % others.size();
        for (Other other : others.values()) {
            long nodeHeardAt = other.firstOfNode.lastReceivedAt();
            boolean hasTurn = untilTurn-- == 0;
            boolean isInDoubt = other.testedAt > other.peer.lastReceivedAt()
                    || !other.peer.ready()
                    || !other.firstOfNode.ready()
                    || now - nodeHeardAt > 3 * heartbeatNanos / 2;
            if (isBusy || hasTurn || isInDoubt) {
                other.testedAt = now;
                chosen.add(other.peer);
            } else {
                other.peer.markReceived(Math.max(nodeHeardAt, other.peer.lastReceivedAt()));
            }
        }
        return chosen;
    }
}
