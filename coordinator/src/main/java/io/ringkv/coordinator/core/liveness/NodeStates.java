package io.ringkv.coordinator.core.liveness;

import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.Majority;
import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The soft state of nodes, which is not in the log: the time of their last heartbeat, and what they reported. A change
 * of leader loses it, and the next heartbeats restore it. It is a hint, and safety never depends on it (rule M2).
 */
public final class NodeStates {

    private static final int FAILED_PINGS_LIMIT = 3;

    /** Every new term makes the replicas lag for a moment. */
    private static final long BRIEF_LAG_NANOS = 2_000_000_000L;

    /** One node's soft state. */
    public static final class Node {
        public long connection = -1;
        public long incarnation;
        public long lastHeartbeatAt;
        public long epoch;
        public long writes;
        /** The newest format version that the node supports; 0 before its first heartbeat. */
        public int format;

        /** The node's port for Redis Cluster clients; 0 for none. */
        public int clusterPort;

        /** The node's port for Sentinel clients; 0 for none, and -1 before its first heartbeat. */
        int sentinelPort = -1;

        /** The node's port for Sentinel clients that read from replicas; 0 for none. */
        int replicaPort;

        /** The highest {@code maxclients} that the node can honor; 0 if unknown. */
        public long clientCapacity;

        /** How many shards the node is configured with; 0 if unknown. Only the state of its first shard has this. */
        public int shards;

        /** The version of the users that the node enforces. */
        public long catalogVersion;

        /** The sizes of the slots of which the node is the primary. */
        public SlotSizes sizes = SlotSizes.NONE;

        public ShardLoad load = ShardLoad.NONE;
        public NodeCapacity capacity = NodeCapacity.UNLIMITED;

        public SuspectScope storeState = SuspectScope.NONE;
        /** The reason that the node itself reported why it should not be a primary; null for none. */
        public @Nullable String unhealthyReason;

        /** Whether the node's event loop is stuck, most likely in a disk call, according to its last pulse. */
        public boolean stalled;

        public boolean pingInFlight;
        public boolean reachableAtAddress;
        /** The nodes that this one could not reach, according to its last heartbeat. */
        List<String> suspects = List.of();

        public final UnconnectedPeers unconnectedPeers = new UnconnectedPeers();

        public SlotSet laggingSlots = SlotSet.parse("-");

        public boolean awaitsReplica;

        /** Until then, a lag in the consistency group is not reported. A node that has just registered gets no such time. */
        public long mayLagUntil = Long.MIN_VALUE;

        /** Takes over what the node says in a heartbeat. */
        public void update(Heartbeat.Report report) {
            epoch = report.epoch();
            writes = report.writes();
            catalogVersion = report.catalogVersion();
            load = report.load();
            capacity = report.capacity();

            Heartbeat.Setup setup = report.setup();
            format = setup.format();
            clusterPort = setup.clusterPort();
            sentinelPort = setup.sentinelPort();
            replicaPort = setup.replicaPort();
            clientCapacity = setup.clientCapacity();

            Heartbeat.Health health = report.health();
            storeState = health.store();
            unhealthyReason = health.unhealthyReason();
            suspects = health.suspects();
            unconnectedPeers.report(health.unconnected());
            reportLagging(health.laggingSlots());
            awaitsReplica = health.awaitsReplica();
        }

        private void reportLagging(SlotSet slots) {
            laggingSlots = slots;
            if (!slots.contains(Slots.TRANSACTION_LOG)) {
                mayLagUntil = Long.MAX_VALUE;
            } else {
                mayLagUntil = Math.min(mayLagUntil, lastHeartbeatAt + BRIEF_LAG_NANOS);
            }
        }

        /** Whether the node has not caught up with the consistency group since it registered, or has fallen behind. */
        public boolean isCatchingUp() {
            return laggingSlots.contains(Slots.TRANSACTION_LOG) && lastHeartbeatAt > mayLagUntil;
        }

        /** Whether this incarnation is connected, so that the state of its store is known. */
        public boolean isRegistered(long memberIncarnation) {
            return connection >= 0 && incarnation == memberIncarnation;
        }

        /**
         * The number of successive failed pings before the node was admitted. A single one may only have come too
         * early.
         */
        public int failedPings;

        /** Whether clients and other nodes probably cannot reach the node either. */
        public boolean failsPings() {
            return failedPings >= FAILED_PINGS_LIMIT;
        }

        /** Whether the node should not be a primary if another node can. */
        public boolean isUnhealthy() {
            return unhealthyReason != null || stalled || failsPings();
        }

        public @Nullable String notAdmittedReason;
    }

    private final Map<String, Node> nodes = new TreeMap<>();
    private boolean isolated;

    /** Whether this coordinator hears from no node at all and assumes that it is the one that is partitioned. */
    public boolean isolated() {
        return isolated;
    }

    void isolated(boolean now) {
        isolated = now;
    }

    /** Treats the connections of silent nodes as broken. A node that is alive registers again. */
    void disconnectSilent(long since) {
        for (Node node : nodes.values()) {
            node.connection = node.lastHeartbeatAt < since ? -1 : node.connection;
        }
    }

    /** Whether the member's node is known to be configured with this shard. */
    public boolean isConfigured(Member member) {
        return member.shard() == 0 || member.shard() < of(member.node()).shards;
    }

    /** Whether the member's node is known to have given up this shard, which runs only until its data has moved. */
    public boolean isSurplus(Member member) {
        return !isConfigured(member) && of(member.node()).shards > 0;
    }

    public Node of(String id) {
        return nodes.computeIfAbsent(id, unused -> new Node());
    }

    /**
     * Whether a disk's node is UP and has registered with this coordinator. The log may still say UP of a node that has
     * stopped since. A node that has not registered yet may return with all its data.
     */
    public boolean isPresent(View view, Disk voter) {
        Member holder = view.holder(voter);
        return holder != null
                && view.isUp(voter)
                && of(voter.node()).isRegistered(holder.incarnation());
    }

    /** Whether the disk is present and its store is not suspect (it has lost no recent writes). */
    public boolean isPresentAndIntact(View view, Disk voter) {
        Member holder = view.holder(voter);
        return holder != null && !holder.suspect() && isPresent(view, voter);
    }

    /**
     * Returns those of the given slots in which this member's store may lack its newest writes. In a suspect store
     * these are all slots that it has not reported as in sync since it registered.
     */
    public SlotSet suspectSlots(Member holder, View.AssignedSlots assigned) {
        if (!holder.suspect()) {
            return SlotSet.NONE;
        }
        Node node = of(holder.id());
        boolean hasReported = node.isRegistered(holder.incarnation())
                && node.epoch >= assigned.assignment().term();
        return hasReported ? assigned.slots().intersection(node.laggingSlots) : assigned.slots();
    }

    /**
     * Whether a node is connected to a majority of these voters, itself included, according to its reports. A partition
     * may separate nodes from each other and not from this process. A primary without a majority cannot acknowledge
     * writes.
     */
    public boolean reachesMajority(View view, List<Disk> voters, String node) {
        return connectedVoters(view, voters, node) >= Majority.of(voters.size());
    }

    /** The node must be healthy, must have reported its connections, and must reach a majority. */
    public boolean canBePrimary(View view, List<Disk> voters, String node) {
        return !of(node).isUnhealthy()
                && of(node).unconnectedPeers.isKnown()
                && reachesMajority(view, voters, node);
    }

    /** Returns how many of these voters are UP and connected to a node, itself included. */
    public long connectedVoters(View view, List<Disk> voters, String node) {
        UnconnectedPeers unconnectedPeers = of(node).unconnectedPeers;
        return voters.stream()
                .filter(voter -> voter.node().equals(node)
                        || !unconnectedPeers.has(voter.node()) && view.isUp(voter))
                .count();
    }

    /**
     * Whether a live primary lacks a majority. The first conditions exclude most slots quickly, because this runs for
     * all of them.
     */
    public boolean lacksMajority(View view, Assignment assignment) {
        Node primary = of(assignment.primary());
        return primary.unconnectedPeers.hasAny()
                && assignment.voters().stream()
                        .anyMatch(voter -> primary.unconnectedPeers.has(voter.node()))
                && !reachesMajority(view, assignment.voters(), assignment.primary());
    }

    /** Returns the approximate size of one replica of each slot, according to its primary. */
    public long[] slotBytes(View view) {
        long[] bytes = new long[SlotSet.SLOTS];
        nodes.forEach((id, node) -> node.sizes.copyTo(bytes, slot -> {
            Assignment now = view.assignment(slot);
            return now != null && now.primary().equals(id);
        }));
        return bytes;
    }

    public void clear() {
        isolated = false;
        nodes.clear();
    }

    /** Returns the node that registered over this connection; null for none. */
    public @Nullable String byConnection(long connection) {
        for (Map.Entry<String, Node> entry : nodes.entrySet()) {
            if (entry.getValue().connection == connection) {
                return entry.getKey();
            }
        }
        return null;
    }

    public boolean anyWrites() {
        return nodes.values().stream().anyMatch(node -> node.writes > 0);
    }
}
