package io.ringkv.node.core.cluster.gossip;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Exchanges liveness and epochs between nodes, which also works while no coordinator responds (SWIM: Das, Gupta,
 * Motivala 2002). In every round a node sends one bounded message to a few peers, in random order, and each sends one
 * back. If a peer does not reply, other nodes probe it. It becomes suspect only if they fail too. A suspicion has no
 * further effect here: the coordinator declares nodes DOWN, and {@link DurableView} decides which view applies.
 */
public final class Gossip {
    /** Sends the messages. Results arrive through the callbacks of {@link Gossip}. */
    public interface Transport {
        boolean isConnected(String node);

        /** Sends a message. {@link Gossip#onReply} or {@link Gossip#lost} may follow, or neither. */
        void send(String node, GossipMessage message);

        /** Asks one node to try to reach another. {@link Gossip#probed} may follow. */
        void probe(String helper, String target);

        /** Fetches the newer view of a node. */
        void fetchView(String node, long epoch);
    }

    private static final long REPLY_TIMEOUT_NANOS = 500_000_000L;
    private static final long INDIRECT_PROBE_TIMEOUT_NANOS = 1_000_000_000L;
    private static final int HELPERS = 3;
    private static final long NOT_STARTED = Long.MIN_VALUE;
    /**
     * Coordinators push new views to all nodes. This grace period avoids fetching such a view as well, because full
     * views are large.
     */
    private static final long VIEW_GRACE_NANOS = 200_000_000L;

    private static final long VIEW_RETRY_NANOS = 1_000_000_000L;

    private final String self;
    private final GossipSettings settings;
    private final RandomGenerator random;
    private final Transport transport;
    private final GossipTable table;
    private final Map<String, LivenessCheck> pendingChecks = new TreeMap<>();
    private List<String> roundRobin = new ArrayList<>();
    private long epoch;
    private long nextRound = NOT_STARTED;
    private long newestEpoch;
    private long nextFetchAt;
    private long sent;
    private long suspicions;

    /** @param own this node's own entry */
    public Gossip(
            GossipEntry own, GossipSettings settings, RandomGenerator random, Transport transport) {
        this.self = own.id();
        this.settings = settings;
        this.random = random;
        this.transport = transport;
        table = new GossipTable(self, own.processIncarnation(), own.address());
    }

    public void onView(long now, View view) {
        epoch = view.epoch();
        table.onView(now, view);
        pendingChecks.keySet().removeIf(id -> table.get(id) == null);
        roundRobin.clear();
    }

    /** Merges another node's message and returns the reply. */
    public GossipMessage onMessage(long now, GossipMessage message) {
        merge(now, message);
        return messageFor(message.from());
    }

    public void onReply(long now, GossipMessage message) {
        merge(now, message);
    }

    /** Handles a connection that broke before the reply. */
    public void lost(long now, String node) {
        LivenessCheck check = pendingChecks.get(node);
        if (check != null && !check.isIndirect()) {
            probeIndirectly(now, check);
        }
    }

    /** Handles the result of a helper that tried to reach the target. */
    public void probed(long now, String target, boolean reachable) {
        LivenessCheck check = pendingChecks.get(target);
        if (check == null || !check.isIndirect()) {
            return;
        }
        if (reachable) {
            pendingChecks.remove(target);
            return;
        }
        check.failedProbes();
        if (check.allProbesFailed()) {
            markSuspect(now, check);
        }
    }

    /** Merges a message into the table. Its sender is alive, whichever connection carried it. */
    private void merge(long now, GossipMessage message) {
        pendingChecks.remove(message.from());
        table.onReceived(now, message.from(), message.epoch());
        message.entries().forEach(entry -> table.merge(now, entry));
        long before = newestEpoch;
        newestEpoch = table.newestEpoch();
        if (newestEpoch > Math.max(before, epoch)) {
            nextFetchAt = now + VIEW_GRACE_NANOS;
        }
    }

    private GossipMessage messageFor(String node) {
        sent++;
        return new GossipMessage(self, epoch, table.entriesFor(node));
    }

    public void tick(long now) {
        if (newestEpoch > epoch && now >= nextFetchAt) {
            nextFetchAt = now + VIEW_RETRY_NANOS;
            GossipRow source = table.fetchNext(now, epoch, transport::isConnected);
            if (source != null) {
                transport.fetchView(source.id, source.epoch);
            }
        }
        for (LivenessCheck check : List.copyOf(pendingChecks.values())) {
            if (check.deadline <= now) {
                onTimeout(now, check);
            }
        }
        if (nextRound == NOT_STARTED) {
            nextRound = now + random.nextLong(settings.intervalNanos());
        } else if (now >= nextRound) {
            nextRound = now + settings.intervalNanos();
            round(now);
        }
    }

    private void round(long now) {
        int others = table.others().size();
        for (int i = 0; i < Math.min(settings.fanout(), others); i++) {
            String node = nextPeer();
            if (!pendingChecks.containsKey(node)) {
                startCheck(now, node);
            }
        }
    }

    /** Returns the next peer of a shuffled round-robin, so that none is skipped for long. */
    private String nextPeer() {
        if (roundRobin.isEmpty()) {
            roundRobin = new ArrayList<>(table.others());
            shuffle(roundRobin, roundRobin.size());
        }
        return roundRobin.remove(roundRobin.size() - 1);
    }

    /** Moves this many randomly chosen nodes to the front. */
    private void shuffle(List<String> nodes, int first) {
        for (int i = 0; i < first; i++) {
            Collections.swap(nodes, i, random.nextInt(i, nodes.size()));
        }
    }

    private void startCheck(long now, String node) {
        LivenessCheck check = new LivenessCheck(node, now + REPLY_TIMEOUT_NANOS);
        pendingChecks.put(node, check);
        if (transport.isConnected(node)) {
            transport.send(node, messageFor(node));
        } else {
            probeIndirectly(now, check);
        }
    }

    private void onTimeout(long now, LivenessCheck check) {
        if (!check.isIndirect()) {
            probeIndirectly(now, check);
        } else if (check.anyProbeFailed()) {
            markSuspect(now, check);
        } else {
            pendingChecks.remove(check.target);
        }
    }

    /** Asks other nodes to reach the target. If no other node is available, this node decides alone. */
    private void probeIndirectly(long now, LivenessCheck check) {
        List<String> helpers = new ArrayList<>(table.others());
        helpers.removeIf(
                id -> id.equals(check.target) || !transport.isConnected(id) || isSuspected(id));
        int count = Math.min(HELPERS, helpers.size());
        shuffle(helpers, count);
        if (count == 0) {
            markSuspect(now, check);
            return;
        }
        check.startIndirect(count, now + INDIRECT_PROBE_TIMEOUT_NANOS);
        helpers.subList(0, count).forEach(helper -> transport.probe(helper, check.target));
    }

    private void markSuspect(long now, LivenessCheck check) {
        pendingChecks.remove(check.target);
        GossipRow row = table.get(check.target);
        if (row != null && !row.suspectedLocally) {
            suspicions++;
            table.suspect(now, row);
        }
    }

    public boolean isSuspected(String node) {
        GossipRow row = table.get(node);
        return row != null && row.isSuspect();
    }

    /** Returns the nodes that this node itself could not reach, for the coordinator. */
    public List<String> suspects() {
        return table.suspectedHere();
    }

    /** Returns the number of suspect members, whichever node suspected them first. */
    public int suspected() {
        return table.suspected();
    }

    /** Returns how often this node itself has suspected a member. */
    public long suspicions() {
        return suspicions;
    }

    /** Returns the number of sent messages, replies included. */
    public long sent() {
        return sent;
    }

    /** Returns the table for {@code GOSSIP} without a block. */
    List<Item> items(long now) {
        table.onReceived(now, self, epoch);
        return table.items(now);
    }
}
