package io.ringkv.runtime;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.redis.VerbPermissions;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The change subscriptions of HTTP clients. The actor sees each as a local client with its own connection, which has no
 * socket. Must be used only on the event loop thread.
 */
final class InProcessSubscriptions {
    private record ActiveSubscription(Request request, Login login, Subscriber subscriber) {}

    /** Schedules a call into the actor, to run after the current one. */
    private final Consumer<Consumer<Actor>> scheduler;

    private final Map<Long, ActiveSubscription> byConnection = new HashMap<>();

    InProcessSubscriptions(Consumer<Consumer<Actor>> scheduler) {
        this.scheduler = scheduler;
    }

    /** @param login the login of a user who is allowed to send the request */
    void open(Actor actor, long connection, Request request, Login login, Subscriber subscriber) {
        byConnection.put(connection, new ActiveSubscription(request, login, subscriber));
        long now = System.nanoTime();
        actor.accepted(now, connection);
        actor.request(now, connection, 0, request);
    }

    /** Closes the subscriptions of a subscriber that has disconnected. */
    void unsubscribe(Actor actor, Subscriber subscriber) {
        for (Map.Entry<Long, ActiveSubscription> entry : List.copyOf(byConnection.entrySet())) {
            if (entry.getValue().subscriber == subscriber) {
                disconnect(actor, entry.getKey());
            }
        }
    }

    private void disconnect(Actor actor, long connection) {
        if (byConnection.remove(connection) != null) {
            actor.disconnected(System.nanoTime(), connection);
        }
    }

    /** Applies a changed user list, and closes the subscriptions of users who have lost the permission. */
    void updateCatalog(Catalog catalog) {
        for (Map.Entry<Long, ActiveSubscription> entry : List.copyOf(byConnection.entrySet())) {
            ActiveSubscription open = entry.getValue();
            if (!open.login.updateCatalog(catalog)
                    || VerbPermissions.refusal(open.login, open.request) != null) {
                open.subscriber.pushed(Push.of("END").withText("this user may no longer follow"));
                open.subscriber.ended();
                scheduler.accept(actor -> disconnect(actor, entry.getKey()));
            }
        }
    }

    /** Returns the connection's subscriber; null if the connection is not one of these subscriptions. */
    private @Nullable Subscriber subscriber(long connection) {
        ActiveSubscription open = byConnection.get(connection);
        return open == null ? null : open.subscriber;
    }

    void sendReply(long connection, Reply reply) {
        Subscriber subscriber = subscriber(connection);
        if (subscriber != null) {
            subscriber.replied(reply);
            if (reply.isError()) {
                scheduler.accept(actor -> disconnect(actor, connection));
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

    /** Closes a subscription at the actor's request, so the actor is not notified. */
    void close(long connection) {
        ActiveSubscription closed = byConnection.remove(connection);
        if (closed != null) {
            closed.subscriber.ended();
        }
    }
}
