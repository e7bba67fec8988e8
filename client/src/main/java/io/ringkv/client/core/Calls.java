package io.ringkv.client.core;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Tracks every pending call from submission to outcome. A call is sent where {@link Routing} says, and retried as
 * {@link Verdict} and its deadline allow.
 */
final class Calls implements Links.Listener {
    private static final long RETRY_FIRST_NANOS = 20_000_000L;
    private static final long RETRY_MOST_NANOS = 500_000_000L;

    private final ClientSettings settings;
    private final Links links;
    private final Routing routing;
    private final ViewRefresh refresh;
    private final Backoff backoff;
    private final Ending ending;
    private final Set<Call> open = new LinkedHashSet<>();
    private final Set<Call> waiting = new LinkedHashSet<>();
    private boolean viewChanged;
    private boolean placing;

    Calls(ClientSettings settings, Network network, RandomGenerator random) {
        this.settings = settings;
        links = new Links(settings, network, random, this);
        routing = new Routing(settings.seeds(), links);
        ending = new Ending(routing);
        refresh = new ViewRefresh(routing, links, () -> viewChanged = true, this::refuseWaiting);
        backoff = new Backoff(random, RETRY_FIRST_NANOS, RETRY_MOST_NANOS);
    }

    Links links() {
        return links;
    }

    View view() {
        return routing.view();
    }

    List<HostAndPort> servers() {
        return routing.servers();
    }

    void remember(String cluster, List<HostAndPort> servers) {
        routing.remember(servers);
        links.remember(cluster, servers);
    }

    int openCount() {
        return open.size();
    }

    void submit(long now, ClientRequest request, ClientCallback callback) {
        Call call = new Call(now, request, callback);
        if (open.size() >= settings.openRequestsMax()) {
            String text = "this client has too many open requests; nothing was applied";
            call.answer(Reply.error(ErrorCode.OVERLOADED, text));
            return;
        }
        Reply refusal = tooLong(request.request());
        if (refusal != null) {
            call.answer(refusal);
            return;
        }
        open.add(call);
        dispatch(now, call);
        settle(now);
    }

    /** Rejects an oversized key locally. A server would close the connection, which other calls share. */
    private static @Nullable Reply tooLong(Request request) {
        int most = Limits.DEFAULT.keyBytesMax();
        return request.hasKey() && request.key().length > most
                ? Reply.error(
                        ErrorCode.TOO_LARGE,
                        "a key of " + request.key().length + " bytes is above the limit, " + most
                                + "; nothing was applied. Use a shorter key")
                : null;
    }

    private void dispatch(long now, Call call) {
        HostAndPort to = routing.choose(now, call);
        if (to != null) {
            waiting.remove(call);
            links.send(now, call, to);
            return;
        }
        waiting.add(call);
        if (routing.hopeless(call)) {
            end(call);
        }
    }

    /** Requests the view if a refresh is due, and resumes the calls that waited for a newer view. */
    void settle(long now) {
        ClientRequest question = refresh.nextRequest(now);
        if (question != null) {
            Call call = new Call(now, question, refresh);
            open.add(call);
            dispatch(now, call);
        }
        if (viewChanged) {
            viewChanged = false;
            wake(now);
        }
    }

    private void wake(long now) {
        for (Call call : new ArrayList<>(waiting)) {
            if (!call.done() && call.retryAt() <= now) {
                dispatch(now, call);
            }
        }
    }

    void replied(long now, long connection, Reply reply) {
        Call call = links.reply(now, connection, reply);
        if (call != null) {
            Link link = call.link();
            if (link != null) {
                heardOf(now, reply.longField("epoch", 0), link.address());
                decide(now, call, reply);
                links.pump(now, link);
            }
        }
        settle(now);
    }

    /**
     * Calls to nodes cannot be routed without a view. If the servers deny this client the view, fails the waiting calls
     * with that error.
     */
    private void refuseWaiting(Reply why) {
        for (Call call : new ArrayList<>(waiting)) {
            if (!routing.viewKnown() && !call.mayBeApplied()) {
                forget(call);
                call.answer(why);
            }
        }
    }

    private void decide(long now, Call call, Reply reply) {
        switch (Verdict.of(call.request(), reply, call.mayBeApplied())) {
            case FINAL -> {
                forget(call);
                call.answer(reply);
            }
            case RETRY -> {
                refresh.want();
                call.refused(reply);
                retry(now, call, Durations.nanos(reply.field("retry-after")));
            }
            case REDIRECT -> redirect(now, call, reply);
            case MAYBE -> {
                call.refused(reply);
                call.maybeApplied();
                repeatOrEnd(now, call);
            }
            case UNKNOWN -> {
                call.refused(reply);
                call.maybeApplied();
                end(call);
            }
        }
    }

    private void redirect(long now, Call call, Reply reply) {
        refresh.want();
        call.refused(reply);
        call.waitUntil(now);
        HostAndPort address = HostAndPort.orNull(reply.field("addr"));
        if (address != null && call.follow(address)) {
            dispatch(now, call);
        } else {
            retry(now, call, 0);
        }
    }

    private void retry(long now, Call call, long leastNanos) {
        long at = now + Math.max(leastNanos, backoff.nanos(call.tries()));
        call.waitUntil(at);
        waiting.add(call);
        if (at >= call.deadline()) {
            end(call);
        }
    }

    private void repeatOrEnd(long now, Call call) {
        if (call.repeatable()) {
            retry(now, call, 0);
        } else {
            end(call);
        }
    }

    @Override
    public void notSent(long now, Call call) {
        call.waitUntil(now);
        waiting.add(call);
    }

    @Override
    public void refused(long now, Call call, Reply why) {
        decide(now, call, why);
    }

    @Override
    public void misplaced(long now, Call call) {
        call.waitUntil(now);
        if (placing) {
            // The next server has the wrong role too. Avoid recursion; the next tick tries another
            // server.
            waiting.add(call);
            return;
        }
        placing = true;
        dispatch(now, call);
        placing = false;
    }

    @Override
    public void lost(long now, Call call, HostAndPort address) {
        call.lost(address);
        repeatOrEnd(now, call);
    }

    @Override
    public void failed(long now, Link link) {
        refresh.want();
        for (Call call : new ArrayList<>(waiting)) {
            call.connectFailed();
        }
        wake(now);
    }

    @Override
    public void heardOf(long now, long epoch, HostAndPort from) {
        refresh.heardOf(epoch, from);
    }

    void tick(long now) {
        links.tick(now);
        for (Call call : new ArrayList<>(open)) {
            if (!call.done() && call.deadline() <= now) {
                expire(call);
            } else if (!call.done() && call.tryIsOver(now)) {
                abandonTry(now, call);
            }
        }
        if (!waiting.isEmpty() && view().members().isEmpty()) {
            refresh.want();
        }
        wake(now);
        settle(now);
    }

    /** Completes every pending call with the outcome known so far. */
    void close() {
        for (Call call : new ArrayList<>(open)) {
            if (!call.done()) {
                leaveLink(call);
                forget(call);
                ending.endClosed(call);
            }
        }
        links.close();
    }

    private void expire(Call call) {
        leaveLink(call);
        end(call);
    }

    /** Stops waiting for a reply. A request that was already sent may still be applied. */
    private static void leaveLink(Call call) {
        Link link = call.link();
        if (link != null && link.forget(call)) {
            call.maybeApplied();
        }
    }

    /** Abandons an attempt that timed out. If the server has sent nothing at all since, its connection is closed. */
    private void abandonTry(long now, Call call) {
        Link link = call.link();
        if (link == null) {
            return;
        }
        boolean silent = link.lastHeard < call.triedAt();
        link.forget(call);
        lost(now, call, link.address());
        if (silent && link.state == Link.State.READY && !link.awaitsPasswordHash()) {
            links.fail(now, link, Network.NO_ANSWER);
        }
    }

    private void forget(Call call) {
        links.ended(call);
        open.remove(call);
        waiting.remove(call);
    }

    private void end(Call call) {
        forget(call);
        ending.end(call);
    }
}
