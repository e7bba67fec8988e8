package io.ringkv.node.core;

import io.ringkv.node.core.coordinator.CoordinatorLink;
import io.ringkv.node.core.follow.Follows;
import io.ringkv.node.core.move.HandOver;
import io.ringkv.node.core.request.Answers;
import io.ringkv.node.core.serving.DataRequests;

import org.jspecify.annotations.Nullable;

/**
 * The graceful shutdown of a node: it hands off its primary roles, drains in-flight requests, and unregisters. Each
 * step has a timeout, so that the node also stops when no other node can take over.
 */
final class Departure {
    private static final long HAND_OVER_NANOS_MAX = 4_000_000_000L;
    private static final long FINISH_NANOS_MAX = 1_000_000_000L;
    private static final long SIGN_OFF_NANOS_MAX = 1_000_000_000L;
    /** A node whose registration is still pending has no roles to hand off, so it can afford this longer timeout. */
    private static final long ADMISSION_NANOS_MAX = 5_000_000_000L;

    private enum Step {
        HANDING_OVER,
        FINISHING,
        SIGNING_OFF,
        GONE
    }

    private final HandOver handOver;
    private final DataRequests data;
    private final Answers answers;
    private final Follows follows;
    private final CoordinatorLink coordinator;
    private @Nullable Runnable whenGone;
    private Step step = Step.HANDING_OVER;
    private long since;

    Departure(
            HandOver handOver,
            DataRequests data,
            Answers answers,
            Follows follows,
            CoordinatorLink coordinator) {
        this.handOver = handOver;
        this.data = data;
        this.answers = answers;
        this.follows = follows;
        this.coordinator = coordinator;
    }

    /** @param gone runs once, when the process may exit */
    void begin(long now, Runnable gone) {
        if (whenGone == null) {
            whenGone = gone;
            since = now;
            coordinator.leave(now);
            handOver.leave();
        }
    }

    void endTurn(long now) {
        if (whenGone == null) {
            return;
        }
        long waited = now - since;
        switch (step) {
            case HANDING_OVER -> {
                if (handOver.yielding().done() || waited > HAND_OVER_NANOS_MAX) {
                    data.admitNothing();
                    advance(now, Step.FINISHING);
                }
            }
            case FINISHING -> {
                boolean admissionKnown =
                        !coordinator.mayBeAdmitted() || waited > ADMISSION_NANOS_MAX;
                if (admissionKnown && (answers.open() == 0 || waited > FINISH_NANOS_MAX)) {
                    signOff(now);
                }
            }
            case SIGNING_OFF -> {
                if (!coordinator.registered() || waited > SIGN_OFF_NANOS_MAX) {
                    gone(now);
                }
            }
            case GONE -> {}
        }
    }

    private void signOff(long now) {
        follows.leave();
        advance(now, Step.SIGNING_OFF);
        if (coordinator.registered()) {
            coordinator.signOff((answeredAt, reply) -> gone(answeredAt));
        } else {
            gone(now);
        }
    }

    private void gone(long now) {
        if (step != Step.GONE && whenGone != null) {
            advance(now, Step.GONE);
            whenGone.run();
        }
    }

    private void advance(long now, Step next) {
        step = next;
        since = now;
    }
}
