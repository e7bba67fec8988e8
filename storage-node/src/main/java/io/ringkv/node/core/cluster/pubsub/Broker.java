package io.ringkv.node.core.cluster.pubsub;

import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.message.Topic;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Subscribes this node's connections, and publishes messages to the whole cluster. Both finish only when the other nodes
 * have confirmed them (rules P1 and P2). Messages leave in the order in which they were published on this node.
 */
public final class Broker implements Peers.Listener, StatsSource {
    /** The field of a successful {@link #publish} with the number of receivers. */
    public static final String RECEIVERS = "receivers";

    private static final long MATCH_COST_PER_TURN = 4_000_000;

    /** What one node may leave unacknowledged. */
    private static final long STREAM_BYTES_MAX = 8 << 20;

    private static final Reply NOT_READY = Reply.error(
            ErrorCode.UNAVAILABLE,
            "this node cannot exchange messages with all other nodes; nothing was applied. See: kv status");
    private static final String MISSED =
            "it may have missed a message, because this node is overloaded or cut off";
    private static final Reply OVERLOADED = Reply.error(
                    ErrorCode.OVERLOADED,
                    "too many messages wait for other nodes; nothing was published. Slow down and try again")
            .with("retry-after", "50ms");

    /** A message or a subscription that waits until the links are ready, or until a stream has space. */
    private record Queued(
            BooleanSupplier tryRun, Consumer<Reply> fail, long bytes, long deadline) {}

    private final NodeConfig config;
    private final Network network;
    private final SubscriptionTable table;
    private final MessageLinks links;
    private final LocalSubscribers subscribers;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private final Reservation queueMemory;
    private final Reservation streamMemory;
    private long matchCost;
    private boolean isOverBudget;
    private long published;
    private long now;
    private boolean isMonitored;

    public Broker(
            NodeConfig config,
            NodePorts ports,
            DurableView views,
            Peers peers,
            Predicate<String> isSuspected) {
        this.config = config;
        this.network = ports.network();
        this.queueMemory = ports.memory().reservation(Purpose.MESSAGES);
        this.streamMemory = ports.memory().reservation(Purpose.MESSAGES);
        this.table =
                new SubscriptionTable(config.id(), ports.shared().subscriptions(), ports.memory());
        this.subscribers = new LocalSubscribers(network, table, this::announce);
        this.links = new MessageLinks(config, views, peers, isSuspected, table, subscribers);
    }

    public SubscriptionTable table() {
        return table;
    }

    public LocalSubscribers subscribers() {
        return subscribers;
    }

    private void announce(Topic topic, int count) {
        links.forEachStream(stream -> stream.addSubscription(now, topic, count));
    }

    /** Runs an action once this node can exchange messages with all others, or else fails. */
    public void whenReady(Runnable action, Consumer<Reply> fail) {
        submit(
                () -> {
                    action.run();
                    return true;
                },
                fail,
                Message.OVERHEAD_BYTES);
    }

    /** Calls back once all living nodes know the changes of subscriptions so far. */
    public void whenAnnounced(Consumer<Reply> onDone) {
        Delivery delivery = new Delivery(true, onDone);
        if (config.rules().isEnabled(Rule.P1)) {
            links.forEachStream(stream -> stream.await(delivery));
        }
        delivery.done(true);
    }

    /** Publishes a client's message. An error of the class UNKNOWN means that some subscribers may have got it. */
    public void publish(Message message, Consumer<Reply> onDone) {
        submit(() -> trySend(message, onDone), onDone, message.bytes());
    }

    /** Publishes a message that nobody can send again. If that fails, its subscribers are disconnected. */
    public void publishOrReportGap(Message message, Runnable onDone) {
        publish(message, reply -> {
            if (reply.isError() && reply.errorClass() != ErrorClass.UNKNOWN) {
                reportGap(message);
            }
            onDone.run();
        });
    }

    /** Disconnects the subscribers of the nodes that should have got a message that was dropped. */
    public void reportGap(Message dropped) {
        matchCost += table.matchCost(dropped);
        if (matchCost > 2 * MATCH_COST_PER_TURN) {
            // There is no time to find the receivers.
            links.reportGapToAll();
            subscribers.gap(MISSED);
            return;
        }
        for (SubscriptionTable.Subscribers missed : table.matching(dropped)) {
            missed.otherMembers().forEach(links::reportGap);
            subscribers.disconnect(missed.connections, MISSED);
        }
    }

    private void submit(BooleanSupplier tryRun, Consumer<Reply> fail, long bytes) {
        if (links.isCutOff()) {
            fail.accept(NOT_READY);
            return;
        }
        if (queue.isEmpty() && links.isReady() && tryRun.getAsBoolean()) {
            return;
        }
        if (queueMemory.tryAdd(bytes)) {
            queue.add(new Queued(tryRun, fail, bytes, now + config.timing().requestTimeoutNanos()));
        } else {
            fail.accept(queueMemory.refuse());
        }
    }

    /** Records a write whose keyspace notification a node that counts as dead might have wanted. */
    public void mayHavePublished() {
        links.published();
    }

    /** Whether queued messages wait only for the next turn. */
    public boolean hasPendingWork() {
        return isOverBudget;
    }

    /** Returns false if a node with subscribers is too far behind, or if this turn has matched enough patterns. */
    private boolean trySend(Message message, Consumer<Reply> onDone) {
        if (matchCost > MATCH_COST_PER_TURN) {
            return false;
        }
        matchCost += table.matchCost(message);
        List<SubscriptionTable.Subscribers> matching = table.matching(message);
        Set<MessageStream> streams = new LinkedHashSet<>(2);
        long receivers = 0;
        for (SubscriptionTable.Subscribers each : matching) {
            receivers += each.count(member -> true);
            for (String node : each.otherMembers()) {
                MessageStream stream = links.to(node);
                if (stream != null && isTooFarBehind(stream, message)) {
                    return false;
                } else if (stream != null) {
                    streams.add(stream);
                }
            }
        }
        published++;
        streamMemory.add(message.bytes() * streams.size());
        links.published();
        long count = receivers;
        Delivery delivery = new Delivery(
                false, reply -> onDone.accept(reply.isOk() ? reply.with(RECEIVERS, count) : reply));
        for (MessageStream stream : streams) {
            stream.addMessage(now, message);
            stream.await(delivery);
        }
        subscribers.deliver(message, matching, false);
        delivery.done(true);
        return true;
    }

    /** An idle stream takes any message, or a full queue would never drain. */
    private boolean isTooFarBehind(MessageStream stream, Message message) {
        return stream.bytes() > STREAM_BYTES_MAX
                || stream.bytes() > 0 && !streamMemory.admits(message.bytes());
    }

    /** Takes a frame from another node. Throws IllegalArgumentException or IndexOutOfBoundsException if it is malformed. */
    public Reply receive(InboundPeer from, Request frame) {
        Reply reply = links.receive(from, frame);
        // A new monitor must see every command that follows its confirmation.
        updateMonitor();
        return reply;
    }

    @Override
    public void opened(long at, Peer peer) {
        tick(at);
    }

    @Override
    public void lost(long at, Peer peer) {
        // The peer may have committed writes whose invalidations it could not send any more.
        for (SubscriptionTable.Subscribers prefix :
                table.all(Topic.Kind.KEY_PREFIX).toList()) {
            subscribers.disconnect(
                    prefix.connections, "it may have missed invalidations from " + peer.id());
        }
    }

    public void tick(long at) {
        now = at;
        links.update(at);
    }

    public void endTurn(long at) {
        while (!queue.isEmpty()) {
            Queued first = queue.element();
            boolean hasRun = links.isReady() && first.tryRun.getAsBoolean();
            if (!hasRun && first.deadline > at) {
                break;
            }
            queue.remove();
            queueMemory.release(first.bytes);
            if (!hasRun) {
                first.fail.accept(links.isReady() ? OVERLOADED : NOT_READY);
            }
        }
        isOverBudget = matchCost > MATCH_COST_PER_TURN && !queue.isEmpty();
        matchCost = 0;
        updateMonitor();
        streamMemory.resize(links.flush(at));
    }

    private void updateMonitor() {
        if (isMonitored == (table.count(Topic.Kind.MONITOR) == 0)) {
            isMonitored = !isMonitored;
            network.monitor(
                    isMonitored
                            ? line -> publishOrReportGap(Message.monitored(line), () -> {})
                            : null);
        }
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("subscribers", subscribers.count()))
                .withItem(StatsSource.count("channels", table.count(Topic.Kind.CHANNEL)))
                .withItem(StatsSource.count("patterns", table.count(Topic.Kind.PATTERN)))
                .withItem(
                        StatsSource.count("shard-channels", table.count(Topic.Kind.SHARD_CHANNEL)))
                .withItem(StatsSource.count("published", published));
    }
}
