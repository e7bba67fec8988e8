package io.ringkv.node.core.gossip;

import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Exchanges liveness and epochs between nodes, which also works while no coordinator responds (SWIM: Das, Gupta,
 * Motivala 2002). In every round a node sends one bounded message to a few peers, in random order, and each sends one
 * back. If a peer does not reply, other nodes probe it. It becomes suspect only if they fail too. A suspicion has no
 * further effect here: the coordinator declares nodes DOWN, and {@link ViewKeeper} decides which view applies.
 */
public final class Gossip {
    /** Sends the messages. Results arrive through the callbacks of {@link Gossip}. */
    public interface Wire {
        boolean isConnected(String node);

        /** Sends a message. {@link Gossip#answered} or {@link Gossip#lost} may follow, or neither. */
        void ask(String node, GossipMessage message);

        /** Asks one node to try to reach another. {@link Gossip#probed} may follow. */
        void probe(String helper, String target);

        /** Fetches the newer view of a node. */
        void fetchView(String node, long epoch);
    }

    private static final long ANSWER_NANOS = 500_000_000L;
    private static final long PROBES_NANOS = 1_000_000_000L;
    private static final int HELPERS = 3;
    private static final long NOT_BEGUN = Long.MIN_VALUE;
    /**
     * Coordinators push views unasked. This grace period avoids fetching such a view as well, because full views are
     * large.
     */
    private static final long VIEW_GRACE_NANOS = 200_000_000L;

    private static final long VIEW_AGAIN_NANOS = 1_000_000_000L;

    private final String self;
    private final GossipSettings pace;
    private final RandomGenerator random;
    private final Wire wire;
    private final GossipTable table;
    private final Map<String, GossipQuestion> open = new TreeMap<>();
    private List<String> turns = new ArrayList<>();
    private long epoch;
    private long nextRound = NOT_BEGUN;
    private long newest;
    private long fetchFrom;
    private long sent;
    private long suspicions;

    /** @param own this node's own entry */
    public Gossip(GossipEntry own, GossipSettings pace, RandomGenerator random, Wire wire) {
        this.self = own.id();
        this.pace = pace;
        this.random = random;
        this.wire = wire;
        table = new GossipTable(self, own.start(), own.address());
    }

    public void viewed(long now, View view) {
        epoch = view.epoch();
        table.viewed(now, view);
        open.keySet().removeIf(id -> table.get(id) == null);
        turns.clear();
    }

    /** Merges another node's message and returns the reply. */
    public GossipMessage asked(long now, GossipMessage message) {
        take(now, message);
        return messageFor(message.from());
    }

    public void answered(long now, GossipMessage message) {
        take(now, message);
    }

    /** Handles a connection that broke before the reply. */
    public void lost(long now, String node) {
        GossipQuestion question = open.get(node);
        if (question != null && !question.isIndirect()) {
            askOthers(now, question);
        }
    }

    /** Handles the result of a helper that tried to reach the target. */
    public void probed(long now, String target, boolean reachable) {
        GossipQuestion question = open.get(target);
        if (question == null || !question.isIndirect()) {
            return;
        }
        if (reachable) {
            open.remove(target);
            return;
        }
        question.denied();
        if (question.isDeniedByAll()) {
            conclude(now, question);
        }
    }

    /** Merges a message into the table. Its sender is alive, whichever connection carried it. */
    private void take(long now, GossipMessage message) {
        open.remove(message.from());
        table.heard(now, message.from(), message.epoch());
        message.entries().forEach(entry -> table.take(now, entry));
        long before = newest;
        newest = table.newestEpoch();
        if (newest > Math.max(before, epoch)) {
            fetchFrom = now + VIEW_GRACE_NANOS;
        }
    }

    private GossipMessage messageFor(String node) {
        sent++;
        return new GossipMessage(self, epoch, table.linesFor(node));
    }

    public void tick(long now) {
        if (newest > epoch && now >= fetchFrom) {
            fetchFrom = now + VIEW_AGAIN_NANOS;
            GossipRow source = table.fetchNext(now, epoch, wire::isConnected);
            if (source != null) {
                wire.fetchView(source.id, source.epoch);
            }
        }
        for (GossipQuestion question : List.copyOf(open.values())) {
            if (question.deadline <= now) {
                unanswered(now, question);
            }
        }
        if (nextRound == NOT_BEGUN) {
            nextRound = now + random.nextLong(pace.intervalNanos());
        } else if (now >= nextRound) {
            nextRound = now + pace.intervalNanos();
            round(now);
        }
    }

    private void round(long now) {
        int others = table.others().size();
        for (int i = 0; i < Math.min(pace.fanout(), others); i++) {
            String node = nextInTurn();
            if (!open.containsKey(node)) {
                begin(now, node);
            }
        }
    }

    /** Returns the next peer of a shuffled round-robin, so that none is skipped for long. */
    private String nextInTurn() {
        if (turns.isEmpty()) {
            turns = new ArrayList<>(table.others());
            shuffle(turns, turns.size());
        }
        return turns.remove(turns.size() - 1);
    }

    /** Moves this many randomly chosen nodes to the front. */
    private void shuffle(List<String> nodes, int first) {
        for (int i = 0; i < first; i++) {
            int other = random.nextInt(i, nodes.size());
            String node = nodes.get(i);
            nodes.set(i, nodes.get(other));
            nodes.set(other, node);
        }
    }

    private void begin(long now, String node) {
        GossipQuestion question = new GossipQuestion(node, now + ANSWER_NANOS);
        open.put(node, question);
        if (wire.isConnected(node)) {
            wire.ask(node, messageFor(node));
        } else {
            askOthers(now, question);
        }
    }

    private void unanswered(long now, GossipQuestion question) {
        if (!question.isIndirect()) {
            askOthers(now, question);
        } else if (question.isDenied()) {
            conclude(now, question);
        } else {
            open.remove(question.target);
        }
    }

    /** Asks other nodes to reach the target. If no other node is available, this node decides alone. */
    private void askOthers(long now, GossipQuestion question) {
        List<String> helpers = new ArrayList<>(table.others());
        helpers.removeIf(
                id -> id.equals(question.target) || !wire.isConnected(id) || isSuspected(id));
        int count = Math.min(HELPERS, helpers.size());
        shuffle(helpers, count);
        if (count == 0) {
            conclude(now, question);
            return;
        }
        question.askedOthers(count, now + PROBES_NANOS);
        helpers.subList(0, count).forEach(helper -> wire.probe(helper, question.target));
    }

    private void conclude(long now, GossipQuestion question) {
        open.remove(question.target);
        GossipRow row = table.get(question.target);
        if (row != null && !row.mine) {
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
        table.heard(now, self, epoch);
        return table.items(now);
    }
}
