package io.ringkv.client.core;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

/**
 * One pending request: its deadline, its attempts, and what is known of its effect. A call waits for a route, is queued
 * on a link, and is then sent, with a new tag for each attempt, until it has an outcome.
 */
final class Call {
    private static final long MARGIN_NANOS_MAX = 100_000_000L;
    private static final long ATTEMPT_TIMEOUT_NANOS_MIN = 500_000_000L;

    /** Effectively unlimited, yet small enough that adding it to a clock value does not overflow. */
    private static final long TIMEOUT_NANOS_MAX = 1L << 59;

    private final ClientRequest clientRequest;
    private final ClientCallback callback;
    private final long deadline;
    private Request request;
    /** The request's sequence number within its session; 0 without a request id. */
    private long number;

    private int attempts;
    private int redirects;
    private int failedConnects;
    private boolean mayBeApplied;
    private boolean done;
    private long retryAt;
    private long attemptStartedAt;
    private long attemptDeadline = Long.MAX_VALUE;
    private @Nullable Address redirect;
    private @Nullable Address addressToAvoid;
    private @Nullable Link link;
    private @Nullable Reply refusal;

    Call(long now, ClientRequest clientRequest, ClientCallback callback) {
        this.clientRequest = clientRequest;
        this.callback = callback;
        this.request = clientRequest.request();
        this.deadline = now + Math.min(clientRequest.timeoutNanos(), TIMEOUT_NANOS_MAX);
        this.retryAt = now;
    }

    Route route() {
        return clientRequest.route();
    }

    Request request() {
        return request;
    }

    long deadline() {
        return deadline;
    }

    int attempts() {
        return attempts;
    }

    boolean done() {
        return done;
    }

    boolean mayBeApplied() {
        return mayBeApplied;
    }

    boolean isWrite() {
        return Verdict.isWrite(request);
    }

    /** Whether a retry is safe even if an earlier attempt was applied. */
    boolean isRetryable() {
        return !isWrite() || request.has(Option.REQUEST_ID);
    }

    @Nullable
    Address redirect() {
        return redirect;
    }

    @Nullable
    Address addressToAvoid() {
        return addressToAvoid;
    }

    @Nullable
    Link link() {
        return link;
    }

    /** Returns the last error reply, or null. */
    @Nullable
    Reply refusal() {
        return refusal;
    }

    long retryAt() {
        return retryAt;
    }

    long attemptStartedAt() {
        return attemptStartedAt;
    }

    boolean attemptTimedOut(long now) {
        return attemptDeadline <= now;
    }

    int failedConnects() {
        return failedConnects;
    }

    void connectFailed() {
        failedConnects++;
    }

    void queuedOn(Link newLink) {
        link = newLink;
        redirect = null;
        addressToAvoid = null;
    }

    boolean needsId() {
        return clientRequest.autoRequestId()
                && request.verb().supports(Option.REQUEST_ID)
                && (request.verb() != Verb.CALL || request.hasKey() && request.writes())
                && !request.has(Option.REQUEST_ID);
    }

    /**
     * Assigns the request id.
     *
     * @param settled the sequence number up to which the client acknowledges the session's writes; the request carries
     *     it to the servers
     */
    void assignRequestId(long newNumber, String id, long settled) {
        number = newNumber;
        Request.Builder identified = request.toBuilder().option(Option.REQUEST_ID, id);
        if (settled > 0) {
            identified.option(Option.SETTLED, settled);
        }
        request = identified.build();
    }

    /** Whether Redis commands were refused only because their reply is too long to be stored under this client's id. */
    boolean mayFitWithoutId(long now, Reply reply) {
        return number > 0
                && reply.isError(ErrorCode.TOO_LARGE)
                && reply.field("stored-reply-max") != null
                && !mayBeApplied
                && now < deadline
                && (request.verb() == Verb.CALL || request.has(Option.EACH));
    }

    /** Ends this call, and returns the one that takes over its callback and its deadline. */
    Call replaceWithoutId(long now) {
        return new Call(
                now, ClientRequest.of(clientRequest.request(), route(), deadline - now), finish());
    }

    long number() {
        return number;
    }

    /** Returns the request for the next attempt, with a tag, the remaining time and the known epoch. */
    Request nextAttempt(long now, String tag, long epoch) {
        attempts++;
        attemptStartedAt = now;
        long remaining = deadline - now;
        long attemptTimeout =
                isRetryable() ? Math.max(ATTEMPT_TIMEOUT_NANOS_MIN, remaining / 2) : remaining;
        attemptDeadline = now + attemptTimeout;
        Verb verb = request.verb();
        Request.Builder next = request.toBuilder().tag(tag);
        if (verb.supports(Option.TIMEOUT)) {
            // The server gets a slightly shorter timeout than the client, so that its reply arrives
            // in time.
            long serverTimeout = Math.min(attemptTimeout, remaining);
            serverTimeout -= Math.min(MARGIN_NANOS_MAX, serverTimeout / 10);
            next.option(Option.TIMEOUT, Math.max(1, serverTimeout / 1_000_000) + "ms");
        }
        if (verb.supports(Option.EPOCH) && epoch > 0) {
            next.option(Option.EPOCH, epoch);
        }
        return next.build();
    }

    /**
     * Redirects the next attempt to this address. Returns false on every fourth redirect, so that the caller backs off.
     */
    boolean redirectTo(Address address) {
        redirect = address;
        return ++redirects % 4 != 0;
    }

    void refused(Reply reply) {
        refusal = reply;
    }

    /** Records that the attempt ended without a reply, so the request may have been applied. */
    void replyLost(Address address) {
        mayBeApplied |= isWrite();
        addressToAvoid = address;
    }

    void markMaybeApplied() {
        mayBeApplied |= isWrite();
    }

    void waitUntil(long at) {
        link = null;
        attemptDeadline = Long.MAX_VALUE;
        retryAt = at;
    }

    private ClientCallback finish() {
        if (done) {
            throw new IllegalStateException("the request is already completed: " + request);
        }
        done = true;
        link = null;
        return callback;
    }

    void complete(Reply reply) {
        finish().replied(reply.withTag(null));
    }

    void unknown(String text) {
        String id = request.option(Option.REQUEST_ID);
        String keyAdvice = id == null
                ? "; read the key before you decide to write again"
                : "; read the key, or repeat it with --request-id=" + id;
        // Other requests without a key are idempotent, so they can simply be retried.
        String keylessAdvice = request.name().endsWith("PUBLISH")
                ? "; a retry may deliver the message twice"
                : "; it is safe to retry";
        finish().unknown(text + (request.hasKey() ? keyAdvice : keylessAdvice));
    }

    void unreachable(String text) {
        finish().unreachable(text);
    }

    @Override
    public String toString() {
        return request + " after " + attempts + " tries";
    }
}
