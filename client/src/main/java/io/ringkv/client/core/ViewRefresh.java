package io.ringkv.client.core;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Decides when to request the view, and from which server: one that reported a newer epoch or, after a failure, any
 * server. At most one request is in flight. Failures alone cause at most one request every {@link #MIN_INTERVAL_NANOS}.
 */
final class ViewRefresh implements ClientCallback {
    private static final long MIN_INTERVAL_NANOS = 100_000_000L;
    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    private final Routing routing;
    private final Links links;
    private final Runnable changed;
    private final Consumer<Reply> refused;
    private boolean inFlight;
    private boolean wanted = true;
    private @Nullable Address newerViewSource;
    private long reportedEpoch;
    private long nextAt = Long.MIN_VALUE;

    /**
     * @param changed runs after a newer view was adopted
     * @param refused receives the error of a server that denies this client the view
     */
    ViewRefresh(Routing routing, Links links, Runnable changed, Consumer<Reply> refused) {
        this.routing = routing;
        this.links = links;
        this.changed = changed;
        this.refused = refused;
    }

    /** Requests a refresh, because a newer view may explain a failure. */
    void requestRefresh() {
        wanted = true;
    }

    /** Records the epoch that a server reported. */
    void epochReported(long epoch, Address from) {
        if (epoch > Math.max(reportedEpoch, routing.view().epoch())) {
            reportedEpoch = epoch;
            newerViewSource = from;
        }
    }

    /** Returns the request to send now, or null. The request counts as sent. */
    @Nullable
    ClientRequest nextRequest(long now) {
        if (reportedEpoch <= routing.view().epoch()) {
            newerViewSource = null;
        }
        boolean due = newerViewSource != null || (wanted || !routing.viewKnown()) && now >= nextAt;
        if (inFlight || !due) {
            return null;
        }
        inFlight = true;
        wanted = false;
        nextAt = now + MIN_INTERVAL_NANOS;
        Route route = newerViewSource == null ? Route.ANY_SERVER : Route.to(newerViewSource);
        newerViewSource = null;
        Request.Builder request = Request.builder(Verb.GET_VIEW);
        if (routing.viewKnown()) {
            request.option(Option.IF_NEWER, routing.view().epoch());
        }
        return ClientRequest.of(request.build(), route, TIMEOUT_NANOS);
    }

    @Override
    public void replied(Reply reply) {
        inFlight = false;
        byte[] block = reply.block();
        if (reply.errorClass() == ErrorClass.AUTH) {
            refused.accept(reply);
        }
        if (!reply.isOk() || block == null) {
            return;
        }
        try {
            adopt(ViewCodec.decode(block));
        } catch (IllegalArgumentException e) {
            wanted = true;
        }
    }

    private void adopt(View view) {
        View old = routing.view();
        boolean foreign = !old.clusterId().isEmpty() && !old.clusterId().equals(view.clusterId());
        if (!foreign && (!routing.viewKnown() || view.epoch() > old.epoch())) {
            routing.view(view);
            links.cluster(view.clusterId(), view.epoch());
            changed.run();
        }
    }

    @Override
    public void unknown(String text) {
        inFlight = false;
    }

    @Override
    public void unreachable(String text) {
        inFlight = false;
    }
}
