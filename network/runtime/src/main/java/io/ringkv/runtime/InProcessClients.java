package io.ringkv.runtime;

import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The clients of one event loop that have no socket: this process itself, and the callers of an HTTP port. For the event
 * loop thread only.
 */
final class InProcessClients {
    private final LongSupplier newConnectionId;
    private final InProcessRequests requests;
    private final InProcessSubscriptions subscriptions;
    private final TypedRequests typed;

    InProcessClients(Connections owner, Limits limits, LongSupplier newConnectionId) {
        this.newConnectionId = newConnectionId;
        requests = new InProcessRequests(owner, limits, newConnectionId.getAsLong());
        subscriptions = new InProcessSubscriptions(owner::later);
        typed = new TypedRequests(owner, limits);
    }

    InProcessRequests requests() {
        return requests;
    }

    InProcessSubscriptions subscriptions() {
        return subscriptions;
    }

    void updateCatalog(Catalog changed) {
        subscriptions.updateCatalog(changed);
        typed.updateCatalog(changed);
    }

    /** Authorizes an HTTP client's subscription request, and then opens the subscription. */
    void subscribe(Actor actor, Request request, HttpCaller caller, Subscriber subscriber) {
        long connection = newConnectionId.getAsLong();
        requests.authorize(
                request,
                caller,
                login -> subscriptions.open(actor, connection, request, login, subscriber),
                subscriber::replied);
    }

    /** See {@link ServerLoop#authenticate}. */
    void authenticate(HttpCaller caller, Consumer<Reply> done) {
        // This verb needs a login, and no rule denies it.
        requests.authorize(
                Request.of(Verb.LIST_NODES),
                caller,
                login -> done.accept(Reply.ok()
                        .with("user", login.user().name())
                        .with("users-version", login.catalog().version())),
                done);
    }

    /** Executes a {@code RUN_AS}, which must come from a server. */
    void runAs(Request request, Consumer<Reply> done) {
        typed.start(newConnectionId.getAsLong(), request, done);
    }

    void onReply(long connection, long sequence, Reply reply) {
        requests.onReply(connection, sequence, reply);
        typed.onReply(connection, sequence, reply);
        subscriptions.sendReply(connection, reply);
    }
}
