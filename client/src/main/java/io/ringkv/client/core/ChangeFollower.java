package io.ringkv.client.core;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Subscribes to a cluster's change feed at any node, and resumes at another node if that one fails. Before each
 * attempt, it fetches the view from some server to pick a node.
 */
public final class ChangeFollower implements ClientActor {
    private static final String VIEW_TAG = "v";
    private static final String FOLLOW_TAG = "f";
    private static final long NONE = -1;
    private static final long PAUSE_NANOS = 200_000_000L;
    private static final long PING_NANOS = 1_000_000_000L;
    private static final long SILENCE_NANOS_MAX = 5_000_000_000L;

    /** Receives the events and state changes of the subscription. */
    public interface Listener {
        /** A change, gap or cursor event arrived. */
        void pushed(Push push);

        /** A node has accepted the subscription. */
        void follows(String node);

        /** This attempt failed; the next one starts soon. */
        void failed(String why);

        /** A server refused the request; the next attempt starts soon. */
        void refused(Reply refusal);
    }

    private final Network network;
    private final RandomGenerator random;
    private final ClientSettings settings;
    private final Request follow;
    private final Listener listener;

    private List<Member> known = List.of();
    /** The node to subscribe at; null while the view is being fetched. */
    private @Nullable Member node;

    private byte @Nullable [] cursor;
    private long connection = NONE;
    private boolean isOpen;
    private long nextAt = Long.MIN_VALUE;
    private long heardAt;
    private long pingedAt;

    /**
     * @param follow the FOLLOW request, with its prefix and database
     * @param cursor where to resume; null to start now
     */
    public ChangeFollower(
            ClientSettings settings,
            Network network,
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

    /** Closes the connection. No new one is opened before the next tick. */
    public void close() {
        if (connection != NONE) {
            network.close(connection);
            connection = NONE;
        }
    }

    @Override
    public void tick(long now) {
        if (connection == NONE) {
            if (now >= nextAt) {
                connect(now);
            }
        } else if (now - heardAt > SILENCE_NANOS_MAX) {
            giveUp(now, "it does not answer");
        } else if (isOpen && now - pingedAt > PING_NANOS) {
            // A node sends nothing while there are no changes, so ping it to detect a failure.
            pingedAt = now;
            network.request(connection, Request.of(Verb.PING));
        }
    }

    private void connect(long now) {
        HostAndPort to = node == null ? anyServer() : addressOf(node);
        heardAt = now;
        pingedAt = now;
        isOpen = false;
        connection = network.connect(to.host(), to.port());
    }

    private HostAndPort anyServer() {
        List<HostAndPort> all = new ArrayList<>(settings.seeds());
        known.forEach(member -> all.add(addressOf(member)));
        return all.get(random.nextInt(all.size()));
    }

    private static HostAndPort addressOf(Member member) {
        return new HostAndPort(member.host(), member.port());
    }

    @Override
    public void connected(long now, long opened) {
        if (opened != connection) {
            return;
        }
        isOpen = true;
        heardAt = now;
        Request login = settings.login();
        if (login != null) {
            network.request(connection, login);
        }
        network.request(
                connection,
                node == null
                        ? Request.of(Verb.GET_VIEW).withTag(VIEW_TAG)
                        : follow.toBuilder().value(cursor).build().withTag(FOLLOW_TAG));
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        if (from != connection) {
            return;
        }
        heardAt = now;
        if (reply.isError()) {
            end(now + PAUSE_NANOS);
            listener.refused(reply);
        } else if (VIEW_TAG.equals(reply.tag())) {
            choose(now, reply.block());
        } else if (FOLLOW_TAG.equals(reply.tag()) && node != null) {
            listener.follows(node.id());
        }
    }

    private void choose(long now, byte @Nullable [] view) {
        known = view == null ? List.of() : ViewCodec.decode(view).members();
        List<Member> up = known.stream().filter(Member::isUp).toList();
        if (up.isEmpty()) {
            giveUp(now, "no node is up");
        } else {
            end(now);
            node = up.get(random.nextInt(up.size()));
        }
    }

    @Override
    public void push(long now, long from, Push push) {
        if (from == connection) {
            heardAt = now;
            listener.pushed(push);
            if (push.event().equals("CURSOR")) {
                cursor = push.block();
            }
        }
    }

    @Override
    public void disconnected(long now, long closed) {
        if (closed == connection) {
            giveUp(now, "the connection is lost");
        }
    }

    @Override
    public void notConnected(long now, long closed, String why) {
        if (closed == connection) {
            giveUp(now, "it cannot be reached, " + why);
        }
    }

    private void giveUp(long now, String why) {
        String who = node == null ? "" : node.id() + ": ";
        end(now + PAUSE_NANOS);
        listener.failed(who + why);
    }

    private void end(long next) {
        close();
        node = null;
        nextAt = next;
    }
}
