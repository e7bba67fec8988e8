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

    private static final class Subscription {
        final long connection;
        final long sequence;
        final Scope scope;
        final String id;
        final long since;
        long readAt;

        @Nullable
        FeedStarter starter;

        @Nullable
        ChangeFeed feed;

        Subscription(long connection, long sequence, Scope scope, String id, long now) {
            this.connection = connection;
            this.sequence = sequence;
            this.scope = scope;
            this.id = id;
            this.since = now;
            this.readAt = now;
        }
    }

    private final Network network;
    private final DurableView views;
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
        this.views = cluster.views();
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
        byte[] prefix = request.arguments().isEmpty()
                ? new byte[0]
                : request.arguments().get(0);
        Scope scope = new Scope(request.database(), prefix);
        String id = Long.toHexString(random.nextLong());
        Subscription subscriber = new Subscription(connection, sequence, scope, id, now);
        byte[] cursor = request.value();
        if (cursor == null) {
            subscriber.starter = new FeedStarter(primaries, scope, id);
        } else {
            subscriber.feed =
                    feed(subscriber, CursorText.decode(views.view().clusterId(), scope, cursor));
            network.sendReply(connection, sequence, Reply.ok());
        }
        byConnection.put(connection, subscriber);
    }

    private ChangeFeed feed(Subscription subscriber, Positions positions) {
        return new ChangeFeed(primaries, subscriber.scope, subscriber.id, positions, push -> {
            // The last reply may arrive after the client has disconnected.
            if (byConnection.get(subscriber.connection) == subscriber) {
                network.push(subscriber.connection, push);
            }
        });
    }

    @Override
    public void tick(long now) {
        primaryFeeds.tick(now);
        for (Subscription subscriber : List.copyOf(byConnection.values())) {
            if (subscriber.feed == null && now - subscriber.since > START_TIMEOUT_NANOS) {
                refuse(subscriber);
            } else if (now - subscriber.readAt > UNREAD_TIMEOUT_NANOS) {
                end(subscriber, "this client has read nothing for a minute");
            } else if (subscriber.feed != null && subscriber.feed.isCutOff(now)) {
                end(subscriber, "this node cannot reach the primary of some keys");
            }
        }
    }

    /** Notifies every subscriber that this node is shutting down. */
    public void shutDown() {
        for (Subscription subscriber : List.copyOf(byConnection.values())) {
            if (subscriber.feed == null) {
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
        String reason = subscriber.starter == null ? "" : subscriber.starter.failureReason();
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
            if (subscriber.feed != null) {
                subscriber.feed.endTurn(now, views.view().clusterId());
            } else if (subscriber.starter != null
                    && subscriber.starter.hasStartedIn(views.epoch())) {
                ChangeFeed feed = feed(subscriber, subscriber.starter.positions());
                feed.markStartedIn(views.view());
                subscriber.feed = feed;
                subscriber.starter = null;
                network.sendReply(subscriber.connection, subscriber.sequence, Reply.ok());
                feed.endTurn(now, views.view().clusterId());
            }
        }
    }

    private void poll(long now, Subscription subscriber) {
        if (subscriber.starter != null) {
            subscriber.starter.sendStart(now);
        }
        boolean isReading = network.unsentBytes(subscriber.connection) < UNREAD_BYTES_MAX;
        subscriber.readAt = isReading ? now : subscriber.readAt;
        if (isReading && subscriber.feed != null) {
            subscriber.feed.poll(now, views.view());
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
