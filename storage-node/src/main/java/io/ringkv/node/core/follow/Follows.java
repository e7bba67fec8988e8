package io.ringkv.node.core.follow;

import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.scan.Primaries;
import io.ringkv.node.core.serving.DataRequests;
import io.ringkv.node.core.takeover.RoleKeeper;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Network;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Handles {@code FOLLOW}: keeps a change feed for each subscriber, and applies backpressure when the subscriber reads
 * slowly.
 */
public final class Follows {
    private static final int OPEN_MAX = 32;
    private static final long BEGIN_NANOS_MAX = 4_000_000_000L;

    /** Polling pauses while a client has this many unread bytes. */
    private static final long UNREAD_BYTES_MAX = 512 << 10;

    private static final long UNREAD_NANOS_MAX = 60_000_000_000L;

    private static final class Follower {
        final long connection;
        final long sequence;
        final Scope scope;
        final String id;
        final long since;
        long readAt;

        @Nullable
        NewFeed begins;

        @Nullable
        Feed feed;

        Follower(long connection, long sequence, Scope scope, String id, long now) {
            this.connection = connection;
            this.sequence = sequence;
            this.scope = scope;
            this.id = id;
            this.since = now;
            this.readAt = now;
        }
    }

    private final Network network;
    private final ViewKeeper views;
    private final DataRequests data;
    private final RandomGenerator random;
    private final OwnFeeds own;
    private final Primaries primaries;
    private final Map<Long, Follower> byConnection = new LinkedHashMap<>();

    public Follows(
            NodeConfig config,
            Network network,
            ViewKeeper views,
            Peers peers,
            RoleKeeper roles,
            RoleTable roleTable,
            Rows rows,
            DataRequests data,
            RandomGenerator random) {
        this.network = network;
        this.views = views;
        this.data = data;
        this.random = random;
        own = new OwnFeeds(config, views, roles, roleTable, rows, data);
        primaries = new Primaries(config, views, peers, own::request);
    }

    public void request(long now, long connection, long sequence, Request request) {
        Reply refusal = data.refusalOfFormat(request);
        try {
            if (refusal == null && request.has(Option.FORWARDED)) {
                own.request(now, request, reply -> network.sendReply(connection, sequence, reply));
                return;
            }
            refusal = refusal == null ? refusal(connection, request) : refusal;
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
        if (byConnection.containsKey(connection)) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT, "this connection is already subscribed; open another one");
        }
        return byConnection.size() < OPEN_MAX
                ? null
                : Reply.error(
                                ErrorCode.OVERLOADED,
                                OPEN_MAX + " clients follow this node; ask another one")
                        .with("retry-after", "1s");
    }

    private void begin(long now, long connection, long sequence, Request request) {
        byte[] prefix = request.arguments().isEmpty()
                ? new byte[0]
                : request.arguments().get(0);
        Scope scope = new Scope(request.database(), prefix);
        String id = Long.toHexString(random.nextLong());
        Follower follower = new Follower(connection, sequence, scope, id, now);
        byte[] cursor = request.value();
        if (cursor == null) {
            follower.begins = new NewFeed(primaries, scope, id);
        } else {
            follower.feed =
                    feed(follower, CursorText.decode(views.view().clusterId(), scope, cursor));
            network.sendReply(connection, sequence, Reply.ok());
        }
        byConnection.put(connection, follower);
    }

    private Feed feed(Follower follower, Positions positions) {
        return new Feed(primaries, follower.scope, follower.id, positions, push -> {
            // The last reply may arrive after the client has disconnected.
            if (byConnection.get(follower.connection) == follower) {
                network.push(follower.connection, push);
            }
        });
    }

    public void tick(long now) {
        own.tick(now);
        for (Follower follower : List.copyOf(byConnection.values())) {
            if (follower.feed == null && now - follower.since > BEGIN_NANOS_MAX) {
                refuse(follower);
            } else if (now - follower.readAt > UNREAD_NANOS_MAX) {
                end(follower, "this client has read nothing for a minute");
            } else if (follower.feed != null && follower.feed.isCutOff(now)) {
                end(follower, "this node does not reach the primary of some keys");
            }
        }
    }

    /** Notifies every subscriber that this node is shutting down. */
    public void leave() {
        for (Follower follower : List.copyOf(byConnection.values())) {
            if (follower.feed == null) {
                refuse(follower);
            } else {
                end(follower, "this node stops");
            }
        }
    }

    private void end(Follower follower, String why) {
        byConnection.remove(follower.connection);
        network.push(
                follower.connection,
                Push.of("END").withText(why + "; follow again with the last cursor"));
        network.close(follower.connection);
    }

    private void refuse(Follower follower) {
        byConnection.remove(follower.connection);
        String why = follower.begins == null ? "" : follower.begins.why();
        network.sendReply(
                follower.connection,
                follower.sequence,
                Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "not all primaries can be followed now: " + why
                                + ". See the nodes with: kv status"));
    }

    /**
     * Polls for changes. Polling may need read confirmations, so call this before the confirmations of this event loop
     * turn are requested.
     */
    public void beginTurnEnd(long now) {
        List.copyOf(byConnection.values()).forEach(follower -> ask(now, follower));
    }

    /** Replies to other nodes, and pushes cursors to the subscribers. */
    public void endTurn(long now) {
        own.endTurn(now);
        for (Follower follower : List.copyOf(byConnection.values())) {
            if (follower.feed != null) {
                follower.feed.endTurn(now, views.view().clusterId());
            } else if (follower.begins != null && follower.begins.hasBegunIn(views.epoch())) {
                Feed feed = feed(follower, follower.begins.positions());
                feed.hasBegunIn(views.view());
                follower.feed = feed;
                follower.begins = null;
                network.sendReply(follower.connection, follower.sequence, Reply.ok());
                feed.endTurn(now, views.view().clusterId());
            }
        }
    }

    private void ask(long now, Follower follower) {
        if (follower.begins != null) {
            follower.begins.ask(now);
        }
        boolean reads = network.unsentBytes(follower.connection) < UNREAD_BYTES_MAX;
        follower.readAt = reads ? now : follower.readAt;
        if (reads && follower.feed != null) {
            follower.feed.ask(now, views.view());
        }
    }

    /** Whether more changes can be read immediately. */
    public boolean unfinished() {
        return own.unfinished();
    }

    public void disconnected(long connection) {
        byConnection.remove(connection);
    }
}
