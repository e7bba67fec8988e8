package io.ringkv.node.core.service.rounds;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiFunction;

/**
 * Has primaries take a snapshot at one point in time. None freezes its rows before all have paused their writes (rule B3), and
 * none pauses before all have answered.
 */
public final class CommonSnapshot {
    public enum Step {
        /** A dry run, so that writes are not paused for a step that is slow on first use or that fails. */
        PREPARE,
        PAUSE,
        /** Freezes the rows, and resumes the writes. */
        FREEZE,
        /** Follows a failure of any other step. */
        ABORT
    }

    private final Primaries primaries;
    private final List<String> nodes;
    private final BiFunction<Step, String, Request> requests;
    private final long startedAt;
    private final long deadline;
    private Step step = Step.PREPARE;
    private @Nullable Round round;
    private @Nullable String failure;
    private boolean hasEnded;
    private long pausedAt;
    private long pausedNanos;

    /** @param requests makes the request of a step for a node */
    public CommonSnapshot(
            long now,
            long timeoutNanos,
            Primaries primaries,
            List<String> nodes,
            BiFunction<Step, String, Request> requests) {
        this.primaries = primaries;
        this.nodes = nodes;
        this.requests = requests;
        this.startedAt = now;
        this.deadline = now + timeoutNanos;
    }

    public long startedAt() {
        return startedAt;
    }

    /** Returns about how long writes were paused. */
    public long pausedNanos() {
        return pausedNanos;
    }

    /** Returns why the snapshot has failed; null unless it has. */
    public @Nullable String failure() {
        return failure;
    }

    /** Returns the replies to the newest step. */
    public List<Reply> replies() {
        return round == null ? List.of() : round.replies();
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    public boolean canAdvance() {
        return !hasEnded && (round == null || round.isComplete() || round.error() != null);
    }

    /** Sends the next requests. A step may release paused writes, so call this before the writes of the turn are sent. */
    public void advance(long now) {
        if (step == Step.PAUSE) {
            pausedNanos = now - pausedAt;
        }
        while (canAdvance()) {
            if (round == null) {
                send(now, Step.PREPARE);
            } else if (round.error() != null) {
                abort(now, round.failure());
            } else if (step == Step.PREPARE) {
                pausedAt = now;
                send(now, Step.PAUSE);
            } else if (step == Step.PAUSE) {
                send(now, Step.FREEZE);
            } else {
                hasEnded = true;
            }
        }
        if (!hasEnded && now >= deadline) {
            abort(now, "not all primaries answered in time");
        }
    }

    private void abort(long now, @Nullable String reason) {
        failure = reason;
        hasEnded = true;
        send(now, Step.ABORT);
    }

    private void send(long now, Step next) {
        step = next;
        round = primaries.ask(now, nodes, node -> requests.apply(next, node));
    }
}
