package io.ringkv.transport;

import io.ringkv.redis.VerbPermissions;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Actor;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Subscriptions of users of the HTTP port. For the actor, each is a client on this machine with a connection of its own,
 * which has no socket. For the loop's own thread.
 */
final class OwnSubscriptions {
    private record Open(Request request, Login login, Subscriber subscriber) {}

    /** Runs an input of the actor after the present one. */
    private final Consumer<Consumer<Actor>> later;

    private final Map<Long, Open> byConnection = new HashMap<>();

    OwnSubscriptions(Consumer<Consumer<Actor>> later) {
        this.later = later;
    }

    /** @param login of a user who may send the request */
    void open(Actor actor, long connection, Request request, Login login, Subscriber subscriber) {
        byConnection.put(connection, new Open(request, login, subscriber));
        long now = System.nanoTime();
        actor.accepted(now, connection, true);
        actor.request(now, connection, 0, request);
    }

    /** Ends what this subscriber has, who has left. */
    void leave(Actor actor, Subscriber subscriber) {
        for (Map.Entry<Long, Open> one : List.copyOf(byConnection.entrySet())) {
            if (one.getValue().subscriber == subscriber) {
                end(actor, one.getKey());
            }
        }
    }

    private void end(Actor actor, long connection) {
        if (byConnection.remove(connection) != null) {
            actor.disconnected(System.nanoTime(), connection);
        }
    }

    /** Takes changed users, and ends the subscriptions of those who have lost the right. */
    void admit(Users users) {
        for (Map.Entry<Long, Open> one : List.copyOf(byConnection.entrySet())) {
            Open open = one.getValue();
            if (!open.login.adopt(users) || VerbPermissions.refusal(open.login, open.request) != null) {
                open.subscriber.pushed(Push.of("END").withText("this user may no longer follow"));
                open.subscriber.ended();
                later.accept(actor -> end(actor, one.getKey()));
            }
        }
    }

    /** Returns null for a connection of somebody else. */
    private @Nullable Subscriber subscriber(long connection) {
        Open open = byConnection.get(connection);
        return open == null ? null : open.subscriber;
    }

    void answer(long connection, Reply reply) {
        Subscriber subscriber = subscriber(connection);
        if (subscriber != null) {
            subscriber.answered(reply);
            if (reply.isError()) {
                later.accept(actor -> end(actor, connection));
            }
        }
    }

    void push(long connection, Push push) {
        Subscriber subscriber = subscriber(connection);
        if (subscriber != null) {
            subscriber.pushed(push);
        }
    }

    long unsentBytes(long connection) {
        Subscriber subscriber = subscriber(connection);
        return subscriber == null ? 0 : subscriber.unsentBytes();
    }

    /** Ends a subscription for the actor, which is not told. */
    void close(long connection) {
        Open closed = byConnection.remove(connection);
        if (closed != null) {
            closed.subscriber.ended();
        }
    }
}
