package io.ringkv.node.core.service.copy;

import io.ringkv.node.core.service.scan.Primaries;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.request.CopyStep;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Has all primaries start a round of a live copy at one point in time. As for a backup, none freezes its rows before all have
 * paused their writes (rule B3), and none pauses before all have answered.
 */
final class CommonSnapshot {
    private static final long TIMEOUT_NANOS = 4_000_000_000L;
    private static final List<CopyStep> STEPS =
            List.of(CopyStep.PREPARE, CopyStep.PAUSE, CopyStep.CAPTURE);

    private final Primaries primaries;
    private final Map<String, Request> preparations;
    private final Function<CopyStep, Request> requests;
    private final long startedAt;
    private int stepsSent;
    private int pendingReplies;
    private boolean hasFailed;
    private long pausedAt;
    private long pausedNanos;

    /**
     * @param preparations the first request for each primary
     * @param requests makes the later ones
     */
    CommonSnapshot(
            long now,
            Primaries primaries,
            Map<String, Request> preparations,
            Function<CopyStep, Request> requests) {
        this.primaries = primaries;
        this.preparations = preparations;
        this.requests = requests;
        this.startedAt = now;
    }

    long startedAt() {
        return startedAt;
    }

    /** Returns about how long writes were paused. */
    long pausedNanos() {
        return pausedNanos;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    boolean canAdvance() {
        return hasFailed || pendingReplies == 0;
    }

    /** Sends the next requests, and returns whether the snapshot has been taken or has failed. */
    boolean advance(long now) {
        hasFailed |= pendingReplies > 0 && now - startedAt > TIMEOUT_NANOS;
        if (stepsSent > 0 && STEPS.get(stepsSent - 1) == CopyStep.PAUSE) {
            pausedNanos = now - pausedAt;
        }
        while (!hasFailed && pendingReplies == 0 && stepsSent < STEPS.size()) {
            pausedAt = now;
            broadcast(now, STEPS.get(stepsSent++));
        }
        boolean hasEnded = canAdvance();
        if (hasFailed) {
            broadcast(now, CopyStep.RESUME);
        }
        return hasEnded;
    }

    private void broadcast(long now, CopyStep step) {
        pendingReplies = preparations.size();
        preparations.forEach((node, preparation) -> primaries.send(
                now, node, step == CopyStep.PREPARE ? preparation : requests.apply(step), reply -> {
                    pendingReplies--;
                    hasFailed |= reply.isError();
                }));
    }
}
