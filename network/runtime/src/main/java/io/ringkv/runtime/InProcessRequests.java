package io.ringkv.runtime;

import io.ringkv.model.access.Login;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.redis.RequestParser;
import io.ringkv.redis.VerbPermissions;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.runtime.stats.RequestTimes;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Submits the requests of this process's HTTP port to its actor. The actor sees them as coming from one client,
 * which has no socket. Must be used only on the event loop thread.
 */
final class InProcessRequests {
    private static final int PENDING_MAX = 1_000;

    private final Connections owner;
    private final long connection;

    private final RequestParser parser;
    private final RequestTimes times;
    private final Map<Long, CompletableFuture<Reply>> pending = new HashMap<>();
    private long sequence;

    InProcessRequests(Connections owner, Limits limits, long connection) {
        this.parser = new RequestParser(limits);
        this.owner = owner;
        this.connection = connection;

        this.times = owner.requestTimes("the HTTP port");
    }

    /** Submits a request for an HTTP caller, if the caller's user is allowed to send it. */
    void submit(Actor actor, Request request, HttpCaller caller, CompletableFuture<Reply> onReply) {
        authorize(request, caller, login -> submit(actor, request, onReply), onReply::complete);
    }

    /** Authenticates an HTTP caller, and checks whether its user is allowed to send the request. */
    void authorize(
            Request request, HttpCaller caller, Consumer<Login> allowed, Consumer<Reply> refused) {
        Login login = owner.shards().access().newLogin(owner.catalog(), null, caller.isLocal());
        login.logInByCertificate(caller.certificateUser());
        Request auth = caller.auth();
        if (auth == null) {
            authorize(request, login, allowed, refused);
            return;
        }
        owner.passwordRequests().handle(login, auth, caller.address(), next -> {
            Reply reply = next instanceof Refusal refusal ? refusal.reply() : null;
            if (reply != null && reply.isError()) {
                refused.accept(reply);
            } else {
                authorize(request, login, allowed, refused);
            }
        });
    }

    private static void authorize(
            Request request, Login login, Consumer<Login> allowed, Consumer<Reply> refused) {
        Reply refusal = VerbPermissions.refusal(login, request);
        if (refusal == null) {
            allowed.accept(login);
        } else {
            refused.accept(refusal);
        }
    }

    void submit(Actor actor, AnyRequest any, CompletableFuture<Reply> onReply) {
        if (!(any instanceof Request request)) {
            start(actor, any, onReply);
            return;
        }
        NodeWideRequests nodeWide = owner.shards().handlerOf(request);
        if (nodeWide == null) {
            submitToShard(actor, request, onReply);
        } else {
            var unused = nodeWide.execute(request).thenAccept(onReply::complete);
        }
    }

    void submitToShard(Actor actor, Request request, CompletableFuture<Reply> onReply) {
        Reply local = owner.localReplies().replyTo(request, false);
        if (local != null) {
            onReply.complete(local);
            return;
        }
        try {
            start(
                    actor,
                    RequestParser.accepts(request) ? parser.parse(request, null) : request,
                    onReply);
        } catch (InvalidRequestException e) {
            onReply.complete(e.reply());
        }
    }

    private void start(Actor actor, AnyRequest request, CompletableFuture<Reply> onReply) {
        if (owner.pause().holds(request, false)) {
            onReply.complete(Reply.error(
                            ErrorCode.OVERLOADED,
                            "clients are paused; nothing was applied. Try again later")
                    .with("retry-after", "1s"));
            return;
        }
        if (pending.size() >= PENDING_MAX) {
            onReply.complete(Reply.error(
                            ErrorCode.OVERLOADED,
                            PENDING_MAX
                                    + " requests of the HTTP port are in flight; try again soon")
                    .with("retry-after", "1s"));
            return;
        }
        long now = System.nanoTime();
        if (sequence == 0) {
            actor.accepted(now, connection);
        }
        pending.put(++sequence, onReply);
        if (request.verb().isData()) {
            // Only data requests are timed, so that the status page's requests stay out of the slow
            // log.
            times.started(sequence, now, request);
        }
        if (request instanceof KeyRequest onKeys) {
            actor.keyRequest(now, connection, sequence, onKeys);
        } else {
            actor.request(now, connection, sequence, (Request) request);
        }
    }

    /** Completes a request. Ignores a reply for another connection, whose client has disconnected. */
    void onReply(long replyConnection, long replySequence, Reply reply) {
        CompletableFuture<Reply> onReply =
                replyConnection == connection ? pending.remove(replySequence) : null;
        if (onReply != null) {
            times.finished(replySequence, System.nanoTime(), reply);
            onReply.complete(reply);
        }
    }

    void close(Actor actor) {
        if (sequence > 0) {
            actor.disconnected(System.nanoTime(), connection);
        }
    }
}
