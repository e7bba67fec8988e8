package io.ringkv.node.core;

import io.ringkv.node.core.coordinator.CoordinatorLink;
import io.ringkv.node.core.follow.Subscriptions;
import io.ringkv.node.core.move.PrimaryHandoff;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.serving.RequestPath;

import org.jspecify.annotations.Nullable;

/**
 * The graceful shutdown of a node: it hands off its primary roles, drains in-flight requests, and unregisters. Each
 * step has a timeout, so that the node also stops when no other node can take over.
 */
final class GracefulShutdown {
    private static final long HANDOFF_TIMEOUT_NANOS = 4_000_000_000L;
    private static final long DRAIN_TIMEOUT_NANOS = 1_000_000_000L;
    private static final long UNREGISTER_TIMEOUT_NANOS = 1_000_000_000L;
    /** A node whose registration is still pending has no roles to hand off, so it can afford this longer timeout. */
    private static final long REGISTRATION_TIMEOUT_NANOS = 5_000_000_000L;

    private enum Step {
        HANDOFF,
        DRAINING_REQUESTS,
        UNREGISTERING,
        STOPPED
    }

    private final PrimaryHandoff handoff;
    private final RequestPath dataRequests;
    private final OperationReplies replies;
    private final Subscriptions subscriptions;
    private final CoordinatorLink coordinator;
    private @Nullable Runnable onFinished;
    private Step step = Step.HANDOFF;
    private long stepStartedAt;

    GracefulShutdown(
            PrimaryHandoff handoff,
            RequestPath dataRequests,
            OperationReplies replies,
            Subscriptions subscriptions,
            CoordinatorLink coordinator) {
        this.handoff = handoff;
        this.dataRequests = dataRequests;
        this.replies = replies;
        this.subscriptions = subscriptions;
        this.coordinator = coordinator;
    }

    /** @param finished runs once, when the process may exit */
    void begin(long now, Runnable finished) {
        if (onFinished == null) {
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
                if (handoff.termSwitch().done() || waited > HANDOFF_TIMEOUT_NANOS) {
                    dataRequests.stopAdmitting();
                    advance(now, Step.DRAINING_REQUESTS);
                }
            }
            case DRAINING_REQUESTS -> {
                boolean registrationResolved =
                        !coordinator.registrationInFlight() || waited > REGISTRATION_TIMEOUT_NANOS;
                if (registrationResolved
                        && (replies.inFlight() == 0 || waited > DRAIN_TIMEOUT_NANOS)) {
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
