package io.ringkv.node.core.service.follow;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Handles {@code FOLLOW}: keeps a change feed for each subscriber, and applies backpressure when the subscriber reads
 * slowly.
 */
public final class Subscriptions implements Service {
    private static final int SUBSCRIBERS_MAX = 32;
    private static final long START_TIMEOUT_NANOS = 4_000_000_000L;

    /** Polling pauses while a client has this many unread bytes. */
    private static final long UNREAD_BYTES_MAX = 512 << 10;

    private static final long UNREAD_TIMEOUT_NANOS = 60_000_000_000L;

    private final class Subscription {
        final long connection;
        final long sequence;
        final ChangeFeed feed;
        final long since;
        long readAt;

        Subscription(long now, long connection, long sequence, Request request) {
            this.connection = connection;
            this.sequence = sequence;
            this.since = now;
            this.readAt = now;
            String id = Long.toHexString(random.nextLong());
            feed = new ChangeFeed(primaries, Scope.of(request, 0), id, request.value(), this::push);
        }

        private void push(Push push) {
            // The last reply may arrive after the client has disconnected.
            if (byConnection.get(connection) == this) {
                network.push(connection, push);
            }
        }
    }

    private final Network network;
    private final RandomGenerator random;
    private final PrimaryFeeds primaryFeeds;
    private final Primaries primaries;
    private final Map<Long, Subscription> byConnection = new LinkedHashMap<>();

    public Subscriptions(
            NodeConfig config,
            NodePorts ports,
            ClusterLinks cluster,
            PrimaryRoles roles,
            LocalSlots storage,
            RequestPath requests) {
        DurableView views = cluster.views();
        this.network = ports.network();
        this.random = ports.random();
        primaryFeeds = new PrimaryFeeds(config, ports.memory(), views, roles, storage, requests);
        primaries = new Primaries(config, views, cluster.peers(), primaryFeeds::request);
    }

    public void request(long now, long connection, long sequence, Request request) {
        Reply refusal;
        try {
            if (request.has(Option.FORWARDED)) {
                primaryFeeds.request(
                        now, request, reply -> network.sendReply(connection, sequence, reply));
                return;
            }
            refusal = refusal(connection, request);
            if (refusal == null) {
                begin(now, connection, sequence, request);
                return;
            }
        } catch (IllegalArgumentException e) {
            refusal = Reply.error(ErrorCode.BAD_ARGUMENT, String.valueOf(e.getMessage()));
        }
        network.sendReply(connection, sequence, refusal);
    }

    private @Nullable Reply refusal(long connection, Request request) {
        if (request.arguments().size() > 1) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT, "FOLLOW takes one prefix; a cursor comes as a block");
        }
        if (request.has(Option.TYPE) && !OptionKind.ANY_TYPE.equals(request.option(Option.TYPE))) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "FOLLOW cannot filter by type; write --type=any, or leave it out");
        }
        if (byConnection.containsKey(connection)) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "this connection is already subscribed; open another one");
        }
        return byConnection.size() < SUBSCRIBERS_MAX
                ? null
                : Reply.error(
                                ErrorCode.OVERLOADED,
                                SUBSCRIBERS_MAX
                                        + " clients are already subscribed to this shard of the node; use another node")
                        .with("retry-after", "1s");
    }

    private void begin(long now, long connection, long sequence, Request request) {
        Subscription subscriber = new Subscription(now, connection, sequence, request);
        if (subscriber.feed.hasStarted()) {
            network.sendReply(connection, sequence, Reply.ok());
        }
        byConnection.put(connection, subscriber);
    }

    @Override
    public void tick(long now) {
        primaryFeeds.tick(now);
        for (Subscription subscriber : List.copyOf(byConnection.values())) {
            if (!subscriber.feed.hasStarted() && now - subscriber.since > START_TIMEOUT_NANOS) {
                refuse(subscriber);
            } else if (now - subscriber.readAt > UNREAD_TIMEOUT_NANOS) {
                end(subscriber, "this client has read nothing for a minute");
            } else if (subscriber.feed.isCutOff(now)) {
                end(subscriber, "this node cannot reach the primary of some keys");
            }
        }
    }

    /** Notifies every subscriber that this node is shutting down. */
    public void shutDown() {
        for (Subscription subscriber : List.copyOf(byConnection.values())) {
            if (!subscriber.feed.hasStarted()) {
                refuse(subscriber);
            } else {
                end(subscriber, "this node is shutting down");
            }
        }
    }

    private void end(Subscription subscriber, String reason) {
        byConnection.remove(subscriber.connection);
        network.push(
                subscriber.connection,
                Push.of("END").withText(reason + "; follow again with the last cursor"));
        network.close(subscriber.connection);
    }

    private void refuse(Subscription subscriber) {
        byConnection.remove(subscriber.connection);
        String reason = subscriber.feed.failureReason();
        network.sendReply(
                subscriber.connection,
                subscriber.sequence,
                Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "not all primaries can be followed now: " + reason
                                + ". See the nodes with: kv status"));
    }

    /**
     * Polls for changes. Polling may need read confirmations, so call this before the confirmations of this event loop
     * turn are requested.
     */
    @Override
    public void beginTurnEnd(long now) {
        List.copyOf(byConnection.values()).forEach(subscriber -> poll(now, subscriber));
    }

    /** Replies to other nodes, and pushes cursors to the subscribers. */
    @Override
    public void endTurn(long now) {
        primaryFeeds.endTurn(now);
        for (Subscription subscriber : List.copyOf(byConnection.values())) {
            if (subscriber.feed.tryCompleteStart()) {
                network.sendReply(subscriber.connection, subscriber.sequence, Reply.ok());
            }
            if (subscriber.feed.hasStarted()) {
                subscriber.feed.endTurn(now);
            }
        }
    }

    private void poll(long now, Subscription subscriber) {
        if (!subscriber.feed.hasStarted()) {
            subscriber.feed.sendStart(now);
        }
        boolean isReading = network.unsentBytes(subscriber.connection) < UNREAD_BYTES_MAX;
        subscriber.readAt = isReading ? now : subscriber.readAt;
        if (isReading && subscriber.feed.hasStarted()) {
            subscriber.feed.poll(now);
        }
    }

    /** Whether more changes can be read immediately. */
    @Override
    public boolean hasPendingWork() {
        return primaryFeeds.hasPendingWork();
    }

    @Override
    public void disconnected(long now, long connection) {
        byConnection.remove(connection);
    }
}
