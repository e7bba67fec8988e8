package io.ringkv.client.core;


import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * One pending request: its deadline, its attempts, and what is known of its effect. A call waits for a route, is queued
 * on a link, and is then sent, with a new tag for each attempt, until it has an outcome.
 */
final class Call {
    private static final long MARGIN_NANOS_MAX = 100_000_000L;
    private static final long PATIENCE_NANOS_MIN = 500_000_000L;

    /** Effectively unlimited, yet small enough that adding it to a clock value does not overflow. */
    private static final long TIMEOUT_NANOS_MAX = 1L << 59;

    private final ClientRequest asked;
    private final ClientCallback callback;
    private final long deadline;
    private Request request;
    /** The request's sequence number within its session; 0 without a request id. */
    private long number;

    private int tries;
    private int redirects;
    private int failedConnects;
    private boolean mayBeApplied;
    private boolean done;
    private long retryAt;
    private long triedAt;
    private long giveUpTryAt = Long.MAX_VALUE;
    private @Nullable HostAndPort redirect;
    private @Nullable HostAndPort avoided;
    private @Nullable Link link;
    private @Nullable Reply refusal;

    Call(long now, ClientRequest asked, ClientCallback callback) {
        this.asked = asked;
        this.callback = callback;
        this.request = asked.request();
        this.deadline = now + Math.min(asked.timeoutNanos(), TIMEOUT_NANOS_MAX);
        this.retryAt = now;
    }

    Route route() {
        return asked.route();
    }

    Request request() {
        return request;
    }

    long deadline() {
        return deadline;
    }

    int tries() {
        return tries;
    }

    boolean done() {
        return done;
    }

    boolean mayBeApplied() {
        return mayBeApplied;
    }

    boolean changes() {
        return Verdict.changes(request);
    }

    /** Whether a retry is safe even if an earlier attempt was applied. */
    boolean repeatable() {
        return !changes() || request.has(Option.REQUEST_ID);
    }

    @Nullable
    HostAndPort redirect() {
        return redirect;
    }

    @Nullable
    HostAndPort avoided() {
        return avoided;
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

    long triedAt() {
        return triedAt;
    }

    boolean tryIsOver(long now) {
        return giveUpTryAt <= now;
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
        avoided = null;
    }

    boolean needsId() {
        return asked.identified()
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
    void identify(long newNumber, String id, long settled) {
        number = newNumber;
        Request.Builder identified = request.toBuilder().option(Option.REQUEST_ID, id);
        if (settled > 0) {
            identified.option(Option.SETTLED, settled);
        }
        request = identified.build();
    }

    long number() {
        return number;
    }

    /** Returns the request for the next attempt, with a tag, the remaining time and the known epoch. */
    Request nextTry(long now, String tag, long epoch) {
        tries++;
        triedAt = now;
        long left = deadline - now;
        long patience = repeatable() ? Math.max(PATIENCE_NANOS_MIN, left / 2) : left;
        giveUpTryAt = now + patience;
        Verb verb = request.verb();
        Request.Builder next = request.toBuilder().tag(tag);
        if (verb.supports(Option.TIMEOUT)) {
            // The server gets a slightly shorter timeout than the client, so that its reply arrives
            // in time.
            long given = Math.min(patience, left);
            given -= Math.min(MARGIN_NANOS_MAX, given / 10);
            next.option(Option.TIMEOUT, Math.max(1, given / 1_000_000) + "ms");
        }
        if (verb.supports(Option.EPOCH) && epoch > 0) {
            next.option(Option.EPOCH, epoch);
        }
        return next.build();
    }

    /**
     * Redirects the next attempt to this address. Returns false on every fourth redirect, so that the caller backs off.
     */
    boolean follow(HostAndPort address) {
        redirect = address;
        return ++redirects % 4 != 0;
    }

    void refused(Reply reply) {
        refusal = reply;
    }

    /** Records that the attempt ended without a reply, so the request may have been applied. */
    void lost(HostAndPort address) {
        mayBeApplied |= changes();
        avoided = address;
    }

    void maybeApplied() {
        mayBeApplied |= changes();
    }

    void waitUntil(long at) {
        link = null;
        giveUpTryAt = Long.MAX_VALUE;
        retryAt = at;
    }

    private ClientCallback finish() {
        if (done) {
            throw new IllegalStateException("the request has its outcome already: " + request);
        }
        done = true;
        link = null;
        return callback;
    }

    void answer(Reply reply) {
        finish().answered(reply.withTag(null));
    }

    void unknown(String text) {
        String id = request.option(Option.REQUEST_ID);
        String ofKey = id == null
                ? "; read the key before you decide to write again"
                : "; read the key, or repeat it with --request-id=" + id;
        // Admin requests are idempotent, so they can simply be retried.
        finish().unknown(text + (request.hasKey() ? ofKey : "; ask again, which does no harm"));
    }

    void unreachable(String text) {
        finish().unreachable(text);
    }

    @Override
    public String toString() {
        return request + " after " + tries + " tries";
    }
}
