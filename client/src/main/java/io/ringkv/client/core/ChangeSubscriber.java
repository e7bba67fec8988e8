package io.ringkv.client.core;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Subscribes to a cluster's change feed, or to channels, at any node, and resumes at another node if that one fails. Before each
 * attempt, it fetches the view from some server to pick a node.
 */
public final class ChangeSubscriber implements ClientActor {
    private static final String PING_TAG = "p";
    private static final String VIEW_TAG = "v";
    private static final String FOLLOW_TAG = "f";
    private static final long NONE = -1;
    private static final long RETRY_DELAY_NANOS = 200_000_000L;
    private static final long PING_NANOS = 1_000_000_000L;
    private static final long IDLE_TIMEOUT_NANOS = 5_000_000_000L;

    /** Receives the events and state changes of the subscription. */
    public interface Listener {
        /** A change, gap, cursor or message arrived. */
        void pushed(Push push);

        /** A node has accepted the subscription. */
        void subscribed(String node);

        /** This attempt failed; the next one starts soon. */
        void failed(String why);

        /** A server refused the request; the next attempt starts soon. */
        void refused(Reply refusal);
    }

    private final ClientNetwork network;
    private final RandomGenerator random;
    private final ClientSettings settings;
    private final Request follow;
    private final Listener listener;

    private List<Member> members = List.of();
    /** The node to subscribe at; null while the view is being fetched. */
    private @Nullable Member node;

    private byte @Nullable [] cursor;
    private long connection = NONE;
    private boolean isOpen;
    private long nextAttemptAt = Long.MIN_VALUE;
    private long lastReceivedAt;
    private long pingedAt;
    private long tickedAt;

    /**
     * @param follow the request that subscribes: FOLLOW with its prefix and database, or a Redis command
     * @param cursor where to resume; null to start now
     */
    public ChangeSubscriber(
            ClientSettings settings,
            ClientNetwork network,
            RandomGenerator random,
            Request follow,
            byte @Nullable [] cursor,
            Listener listener) {
        this.settings = settings;
        this.network = network;
        this.random = random;
        this.follow = follow;
        this.cursor = cursor;
        this.listener = listener;
    }

    /** Returns the key of a change. */
    public static byte[] key(Push change) {
        String bytes = change.field("bytes");
        return bytes == null
                ? change.line().words().get(1).getBytes(StandardCharsets.UTF_8)
                : KeyText.parse(bytes);
    }

    /** Returns the type of a changed collection; null for any other event. */
    public static @Nullable ValueType collectionType(Push change) {
        String type = change.field("type");
        return type == null ? null : ValueType.named(type);
    }

    /** Closes the connection. No new one is opened before the next tick. */
    public void close() {
        if (connection != NONE) {
            network.close(connection);
            connection = NONE;
        }
    }

    @Override
    public void tick(long now) {
        if (now - tickedAt > PING_NANOS) {
            // The listener has blocked this thread, so the silence says nothing about the node.
            lastReceivedAt = now;
        }
        tickedAt = now;
        if (connection == NONE) {
            if (now >= nextAttemptAt) {
                connect(now);
            }
        } else if (now - lastReceivedAt > IDLE_TIMEOUT_NANOS) {
            failAttempt(now, "it does not answer");
        } else if (isOpen && now - pingedAt > PING_NANOS) {
            // A node sends nothing while there are no changes, so ping it to detect a failure.
            pingedAt = now;
            network.request(connection, Request.of(Verb.PING).withTag(PING_TAG));
        }
    }

    private void connect(long now) {
        Address to = node == null ? anyServer() : Routing.addressOf(node);
        lastReceivedAt = now;
        pingedAt = now;
        isOpen = false;
        connection = network.connect(to.host(), to.port());
    }

    private Address anyServer() {
        List<Address> all = new ArrayList<>(settings.seeds());
        members.forEach(member -> all.add(Routing.addressOf(member)));
        return all.get(random.nextInt(all.size()));
    }

    @Override
    public void connected(long now, long opened) {
        if (opened != connection) {
            return;
        }
        isOpen = true;
        lastReceivedAt = now;
        Request login = settings.login();
        if (login != null) {
            network.request(connection, login);
        }
        network.request(
                connection,
                node == null
                        ? Request.of(Verb.GET_VIEW).withTag(VIEW_TAG)
                        : resumed().withTag(FOLLOW_TAG));
    }

    private Request resumed() {
        return cursor == null ? follow : follow.toBuilder().value(cursor).build();
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        if (from != connection) {
            return;
        }
        lastReceivedAt = now;
        // A user may lack the permission for PING, and the refusal shows just as well that the node
        // lives.
        if (reply.isError() && !PING_TAG.equals(reply.tag())) {
            endAttempt(now + RETRY_DELAY_NANOS);
            listener.refused(reply);
        } else if (VIEW_TAG.equals(reply.tag())) {
            chooseNode(now, reply.block());
        } else if (FOLLOW_TAG.equals(reply.tag()) && node != null) {
            listener.subscribed(node.id());
        }
    }

    private void chooseNode(long now, byte @Nullable [] view) {
        members = view == null ? List.of() : ViewCodec.decode(view).members();
        List<Member> up = members.stream().filter(Member::isUp).toList();
        if (up.isEmpty()) {
            failAttempt(now, "no node is up");
        } else {
            endAttempt(now);
            node = up.get(random.nextInt(up.size()));
        }
    }

    @Override
    public void push(long now, long from, Push push) {
        if (from == connection) {
            lastReceivedAt = now;
            listener.pushed(push);
            if (push.event().equals("CURSOR")) {
                cursor = push.block();
            }
        }
    }

    @Override
    public void disconnected(long now, long closed) {
        if (closed == connection) {
            failAttempt(now, "the connection is lost");
        }
    }

    @Override
    public void notConnected(long now, long closed, String why) {
        if (closed == connection) {
            failAttempt(now, "it cannot be reached, " + why);
        }
    }

    private void failAttempt(long now, String why) {
        String who = node == null ? "" : node.id() + ": ";
        endAttempt(now + RETRY_DELAY_NANOS);
        listener.failed(who + why);
    }

    private void endAttempt(long next) {
        close();
        node = null;
        nextAttemptAt = next;
    }
}
