package io.ringkv.client.core;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A cluster-aware client. It sends each data request to the primary of its key, over one pipelined connection per
 * server. Every request gets exactly one outcome within its deadline. Callbacks run inside this class's methods, and
 * may submit more requests.
 *
 * <p>A call is sent where {@link Routing} says, and retried as {@link Verdict} and its deadline allow.
 */
public final class ClientCore implements ClientActor {
    private static final long RETRY_INITIAL_NANOS = 20_000_000L;
    private static final long RETRY_MAX_NANOS = 500_000_000L;

    private final ClientSettings settings;
    private final Links links;
    private final Routing routing;
    private final ViewRefresh refresh;
    private final Backoff backoff;
    private final CallTerminator terminator;
    private final Set<Call> pending = new LinkedHashSet<>();
    private final Set<Call> waiting = new LinkedHashSet<>();
    private boolean viewChanged;
    private boolean redispatching;

    public ClientCore(ClientSettings settings, ClientNetwork network, RandomGenerator random) {
        this.settings = settings;
        links = new Links(settings, network, random, new LinkEvents());
        routing = new Routing(settings.seeds(), links);
        terminator = new CallTerminator(routing);
        refresh = new ViewRefresh(routing, links, () -> viewChanged = true, this::refuseWaiting);
        backoff = new Backoff(random, RETRY_INITIAL_NANOS, RETRY_MAX_NANOS);
    }

    /** Returns the newest known view, which has no members before the first reply. */
    public View view() {
        return routing.view();
    }

    /** Returns the seed servers, and those discovered since. */
    public List<Address> servers() {
        return routing.servers();
    }

    /**
     * Adds servers that were discovered earlier, as a fallback for the seeds. Each must still belong to the named
     * cluster.
     */
    public void addCachedServers(String cluster, List<Address> servers) {
        routing.setCachedServers(servers);
        links.addCachedServers(cluster, servers);
    }

    /** Returns the number of pending requests, including the client's own view requests. */
    int pendingCount() {
        return pending.size();
    }

    /** Accepts a request. Its callback runs once, at the latest one tick after its timeout. */
    public void submit(long now, ClientRequest request, ClientCallback callback) {
        Call call = new Call(now, request, callback);
        if (pending.size() >= settings.pendingRequestsMax()) {
            String text = "this client has too many pending requests; nothing was applied";
            call.complete(Reply.error(ErrorCode.OVERLOADED, text));
            return;
        }
        Reply refusal = oversizedKeyError(request.request());
        if (refusal != null) {
            call.complete(refusal);
            return;
        }
        pending.add(call);
        dispatch(now, call);
        refreshAndResume(now);
    }

    /** Rejects an oversized key locally. A server would close the connection, which other calls share. */
    private static @Nullable Reply oversizedKeyError(Request request) {
        int limit = Limits.DEFAULT.keyBytesMax();
        return request.hasKey() && request.key().length > limit
                ? Reply.error(
                        ErrorCode.TOO_LARGE,
                        "a key of " + request.key().length + " bytes is above the limit, " + limit
                                + "; nothing was applied. Use a shorter key")
                : null;
    }

    private void dispatch(long now, Call call) {
        Address to = routing.choose(now, call);
        if (to != null) {
            waiting.remove(call);
            links.send(now, call, to);
            return;
        }
        waiting.add(call);
        if (routing.shouldGiveUp(call)) {
            end(call);
        }
    }

    /** Requests the view if a refresh is due, and resumes the calls that waited for a newer view. */
    private void refreshAndResume(long now) {
        ClientRequest viewRequest = refresh.nextRequest(now);
        if (viewRequest != null) {
            Call call = new Call(now, viewRequest, refresh);
            pending.add(call);
            dispatch(now, call);
        }
        if (viewChanged) {
            viewChanged = false;
            dispatchWaiting(now);
        }
    }

    private void dispatchWaiting(long now) {
        for (Call call : new ArrayList<>(waiting)) {
            if (!call.done() && call.retryAt() <= now) {
                dispatch(now, call);
            }
        }
    }

    @Override
    public void connected(long now, long connection) {
        links.connected(now, connection);
    }

    @Override
    public void disconnected(long now, long connection) {
        links.disconnected(now, connection);
        refreshAndResume(now);
    }

    @Override
    public void notConnected(long now, long connection, String why) {
        links.notConnected(now, connection, why);
        refreshAndResume(now);
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        Call call = links.reply(now, connection, reply);
        if (call != null) {
            Link link = call.link();
            if (link != null) {
                refresh.epochReported(reply.longField("epoch", 0), link.address());
                handleReply(now, call, reply);
                links.sendQueued(now, link);
            }
        }
        refreshAndResume(now);
    }

    /**
     * Calls to nodes cannot be routed without a view. If the servers deny this client the view, fails the waiting calls
     * with that error.
     */
    private void refuseWaiting(Reply why) {
        for (Call call : new ArrayList<>(waiting)) {
            if (!routing.viewKnown() && !call.mayBeApplied()) {
                forget(call);
                call.complete(why);
            }
        }
    }

    private void handleReply(long now, Call call, Reply reply) {
        switch (Verdict.of(call.request(), reply, call.mayBeApplied())) {
            case FINAL -> {
                forget(call);
                if (call.mayFitWithoutId(now, reply)) {
                    Call unidentified = call.replaceWithoutId(now);
                    pending.add(unidentified);
                    dispatch(now, unidentified);
                } else {
                    call.complete(reply);
                }
            }
            case RETRY -> {
                refresh.requestRefresh();
                call.refused(reply);
                retry(now, call, Durations.nanos(reply.field("retry-after")));
            }
            case REDIRECT -> redirect(now, call, reply);
            case RETRY_IF_SAFE -> {
                call.refused(reply);
                call.markMaybeApplied();
                retryOrFail(now, call);
            }
            case UNKNOWN -> {
                call.refused(reply);
                call.markMaybeApplied();
                end(call);
            }
        }
    }

    private void redirect(long now, Call call, Reply reply) {
        refresh.requestRefresh();
        call.refused(reply);
        call.waitUntil(now);
        Address address = Address.orNull(reply.field("addr"));
        if (address != null && call.redirectTo(address)) {
            dispatch(now, call);
        } else {
            retry(now, call, 0);
        }
    }

    private void retry(long now, Call call, long minDelayNanos) {
        long at = now + Math.max(minDelayNanos, backoff.nanos(call.attempts()));
        call.waitUntil(at);
        waiting.add(call);
        if (at >= call.deadline()) {
            end(call);
        }
    }

    private void retryOrFail(long now, Call call) {
        if (call.isRetryable()) {
            retry(now, call, 0);
        } else {
            end(call);
        }
    }

    @Override
    public void tick(long now) {
        links.tick(now);
        for (Call call : new ArrayList<>(pending)) {
            if (!call.done() && call.deadline() <= now) {
                detachFromLink(call);
                end(call);
            } else if (!call.done() && call.attemptTimedOut(now)) {
                abandonAttempt(now, call);
            }
        }
        if (!waiting.isEmpty() && view().members().isEmpty()) {
            refresh.requestRefresh();
        }
        dispatchWaiting(now);
        refreshAndResume(now);
    }

    /** Completes every pending call with the outcome known so far, and closes the connections. */
    public void close() {
        for (Call call : new ArrayList<>(pending)) {
            if (!call.done()) {
                detachFromLink(call);
                forget(call);
                terminator.endClosed(call);
            }
        }
        links.close();
    }

    /** Stops waiting for a reply. A request that was already sent may still be applied. */
    private static void detachFromLink(Call call) {
        Link link = call.link();
        if (link != null && link.forget(call)) {
            call.markMaybeApplied();
        }
    }

    /** Abandons an attempt that timed out. If the server has sent nothing at all since, its connection is closed. */
    private void abandonAttempt(long now, Call call) {
        Link link = call.link();
        if (link == null) {
            return;
        }
        boolean silent = link.lastReceivedAt < call.attemptStartedAt();
        link.forget(call);
        call.replyLost(link.address());
        retryOrFail(now, call);
        if (silent && link.state == Link.State.READY && !link.awaitsPasswordHash()) {
            links.fail(now, link, ClientNetwork.TIMEOUT_REASON);
        }
    }

    private void forget(Call call) {
        links.ended(call);
        pending.remove(call);
        waiting.remove(call);
    }

    private void end(Call call) {
        forget(call);
        terminator.end(call);
    }

    /** Decides where the calls go that a connection could not finish. */
    private final class LinkEvents implements Links.Listener {
        @Override
        public void notSent(long now, Call call) {
            call.waitUntil(now);
            waiting.add(call);
        }

        @Override
        public void refused(long now, Call call, Reply why) {
            handleReply(now, call, why);
        }

        @Override
        public void wrongRole(long now, Call call) {
            call.waitUntil(now);
            if (redispatching) {
                // The next server has the wrong role too. To avoid recursion, the next tick
                // tries another.
                waiting.add(call);
                return;
            }
            redispatching = true;
            dispatch(now, call);
            redispatching = false;
        }

        @Override
        public void lost(long now, Call call, Address address) {
            call.replyLost(address);
            retryOrFail(now, call);
        }

        @Override
        public void failed(long now) {
            refresh.requestRefresh();
            for (Call call : new ArrayList<>(waiting)) {
                call.connectFailed();
            }
            dispatchWaiting(now);
        }

        @Override
        public void epochReported(long epoch, Address from) {
            refresh.epochReported(epoch, from);
        }
    }
}
