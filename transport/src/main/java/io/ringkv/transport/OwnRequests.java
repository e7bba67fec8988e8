package io.ringkv.transport;

import io.ringkv.redis.VerbPermissions;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Actor;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Submits the requests of this process's HTTP port to its actor. The actor sees them as coming from one local client,
 * which has no socket. Must be used only on the event loop thread.
 */
final class OwnRequests {
    private static final int OPEN_MAX = 1_000;

    private final long connection;
    private final LocalAnswers localAnswers;
    private final RequestTimes times;
    private final SecretRequests secretRequests;
    private final Map<Long, CompletableFuture<Reply>> open = new HashMap<>();
    private long sequence;
    private Users users = Users.NONE;

    OwnRequests(
            long connection,
            LocalAnswers localAnswers,
            RequestTimes times,
            SecretRequests secretRequests) {
        this.connection = connection;
        this.localAnswers = localAnswers;
        this.times = times;
        this.secretRequests = secretRequests;
    }

    void admit(Users changed) {
        users = changed;
    }

    /** Submits a request for an HTTP caller, if the caller's user is allowed to send it. */
    void ask(Actor actor, Request request, Visitor visitor, CompletableFuture<Reply> answer) {
        judge(request, visitor, login -> ask(actor, request, answer), answer::complete);
    }

    /** Authenticates an HTTP caller, and checks whether its user is allowed to send the request. */
    void judge(Request request, Visitor visitor, Consumer<Login> allowed, Consumer<Reply> refused) {
        Login login = new Login(users);
        login.logInByCertificate(visitor.certified());
        Request auth = visitor.auth();
        if (auth == null) {
            judge(request, login, allowed, refused);
            return;
        }
        secretRequests.take(login, auth, visitor.address(), next -> {
            Reply reply = next instanceof Refusal refusal ? refusal.reply() : null;
            if (reply != null && reply.isError()) {
                refused.accept(reply);
            } else {
                judge(request, login, allowed, refused);
            }
        });
    }

    private static void judge(
            Request request, Login login, Consumer<Login> allowed, Consumer<Reply> refused) {
        Reply refusal = VerbPermissions.refusal(login, request);
        if (refusal == null) {
            allowed.accept(login);
        } else {
            refused.accept(refusal);
        }
    }

    void ask(Actor actor, Request request, CompletableFuture<Reply> answer) {
        Reply local = localAnswers.to(request, false);
        if (local != null) {
            answer.complete(local);
            return;
        }
        if (open.size() >= OPEN_MAX) {
            answer.complete(Reply.error(
                            ErrorCode.OVERLOADED,
                            OPEN_MAX + " requests of the HTTP port are in flight; try again soon")
                    .with("retry-after", "1s"));
            return;
        }
        long now = System.nanoTime();
        if (sequence == 0) {
            actor.accepted(now, connection, true);
        }
        open.put(++sequence, answer);
        if (request.verb().isData()) {
            // Only data requests are timed, so that the status page's requests stay out of the slow
            // log.
            times.began(sequence, now, request);
        }
        actor.request(now, connection, sequence, request);
    }

    /** Completes a request. Ignores a reply for another connection, whose client has disconnected. */
    void answer(long ofConnection, long ofSequence, Reply reply) {
        CompletableFuture<Reply> answer =
                ofConnection == connection ? open.remove(ofSequence) : null;
        if (answer != null) {
            times.answered(ofSequence, System.nanoTime(), reply);
            answer.complete(reply);
        }
    }
}
