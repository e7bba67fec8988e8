package io.ringkv.node.core;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.move.PrimaryHandoff;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.service.follow.Subscriptions;
import io.ringkv.protocol.view.Sentinel;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The graceful shutdown of a node: it hands off its primary roles and its Sentinel clients, answers and closes its Redis
 * clients, drains other in-flight requests, and unregisters. Each
 * step has a timeout, so that the node also stops when no other node can take over.
 */
final class GracefulShutdown {
    private static final long HANDOFF_TIMEOUT_NANOS = 4_000_000_000L;
    private static final long CLIENTS_TIMEOUT_NANOS = 2_000_000_000L;
    private static final long DRAIN_TIMEOUT_NANOS = 1_000_000_000L;
    private static final long UNREGISTER_TIMEOUT_NANOS = 1_000_000_000L;

    private enum Step {
        HANDOFF,
        DRAINING_CLIENTS,
        DRAINING_REQUESTS,
        UNREGISTERING,
        STOPPED
    }

    private final String node;
    private final Network network;
    private final DurableView views;
    private final PrimaryHandoff handoff;
    private final RequestPath requests;
    private final OperationReplies replies;
    private final Subscriptions subscriptions;
    private final CoordinatorLink coordinator;
    private @Nullable Runnable onFinished;
    private Step step = Step.HANDOFF;
    private long stepStartedAt;
    private long servesUntil;

    GracefulShutdown(NodeParts parts) {
        this.node = parts.config.node();
        this.network = parts.network;
        this.views = parts.views;
        this.handoff = parts.handoff;
        this.requests = parts.requests;
        this.replies = parts.replies;
        this.subscriptions = parts.subscriptions;
        this.coordinator = parts.coordinator;
    }

    /** See {@link NodeCore#shutDown}. */
    void begin(long now, long serveNanosMin, Runnable finished) {
        if (onFinished == null) {
            servesUntil = now + serveNanosMin;
            onFinished = finished;
            stepStartedAt = now;
            coordinator.leave(now);
            handoff.handOffAll();
        }
    }

    void endTurn(long now) {
        if (onFinished == null) {
            return;
        }
        long waited = now - stepStartedAt;
        switch (step) {
            case HANDOFF -> {
                boolean isDone = handoff.termSwitch().done() && !awaitsSentinelSwitch();
                if ((isDone && now >= servesUntil) || waited > HANDOFF_TIMEOUT_NANOS) {
                    advance(now, Step.DRAINING_CLIENTS);
                    drainClients(now);
                }
            }
            case DRAINING_CLIENTS -> drainClients(now);
            case DRAINING_REQUESTS -> {
                if (replies.inFlight() == 0 || waited > DRAIN_TIMEOUT_NANOS) {
                    unregister(now);
                }
            }
            case UNREGISTERING -> {
                if (!coordinator.registered() || waited > UNREGISTER_TIMEOUT_NANOS) {
                    finished(now);
                }
            }
            case STOPPED -> {}
        }
    }

    private boolean awaitsSentinelSwitch() {
        List<Sentinel> sentinels = views.view().sentinels();
        return coordinator.registered()
                && sentinels.size() > 1
                && sentinels.get(0).node().equals(node);
    }

    /** Redis clients reconnect after a close, but raise an error reply. So they are gone before any request is refused. */
    private void drainClients(long now) {
        if (network.drainRedisClients() || now - stepStartedAt > CLIENTS_TIMEOUT_NANOS) {
            network.redisClients(true).forEach(network::abort);
            requests.stopAdmitting();
            advance(now, Step.DRAINING_REQUESTS);
        }
    }

    private void unregister(long now) {
        subscriptions.shutDown();
        advance(now, Step.UNREGISTERING);
        if (coordinator.registered()) {
            coordinator.unregister((answeredAt, reply) -> finished(answeredAt));
        } else {
            finished(now);
        }
    }

    private void finished(long now) {
        if (step != Step.STOPPED && onFinished != null) {
            advance(now, Step.STOPPED);
            onFinished.run();
        }
    }

    private void advance(long now, Step next) {
        step = next;
        stepStartedAt = now;
    }
}
