package io.ringkv.node.core.service.scan;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.rounds.Round;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;

/**
 * A client's request about the keys of all slots, from its arrival to its reply. It queries the primaries in rounds. A
 * round in which one of them fails is retried until the request's deadline.
 */
abstract class ScatterGatherRequest {
    private enum State {
        /** The next round can start. */
        READY,
        /** A round is in flight. */
        IN_FLIGHT,
        /** A round has failed; the next tick retries it. */
        WAITING,
        ENDED
    }

    final Primaries primaries;
    final ScanRequest request;
    private final long deadline;

    private final KeySetCheck keySet = new KeySetCheck();
    private State state = State.READY;
    private int nodesQueried;
    private @Nullable Reply error;
    private @Nullable Reply result;

    ScatterGatherRequest(Primaries primaries, ScanRequest request, long deadline) {
        this.primaries = primaries;
        this.request = request;
        this.deadline = deadline;
    }

    /** Returns the nodes to query in the next round. */
    List<String> targets() {
        return primaries.all();
    }

    /** Completes the request that the next round sends to each node. */
    ScanRequest subRequest(ScanRequest part, int nodes) {
        return part;
    }

    /** Records the effects of one node's successful reply, even if the round fails because of another node. */
    void recordPart(Reply part) {
        // Most requests change nothing, so only a complete round counts.
    }

    /** Merges the replies of a round. Returns the reply to the client, or null if another round is needed. */
    abstract @Nullable Reply merge(List<Reply> parts);

    /**
     * Returns the reply to send at the deadline, such as a partial page; null to send the last error or a generic
     * timeout.
     */
    @Nullable
    Reply resultOnTimeout() {
        return null;
    }

    /** Whether {@link #resultOnTimeout} is due before the deadline. */
    boolean endsEarly(long now) {
        return false;
    }

    /** Returns the memory used by the results so far. */
    long foundBytes() {
        return 0;
    }

    /** Returns the maximum memory that one node's reply takes. */
    long partBytes() {
        return 0;
    }

    /** Returns the memory used by the results so far, plus that reserved for pending replies. */
    final long heldBytes() {
        return foundBytes() + (state == State.IN_FLIGHT ? nodesQueried * partBytes() : 0);
    }

    /** Returns the reply to the client; null until the request has completed. */
    final @Nullable Reply result() {
        return result;
    }

    final boolean isReady() {
        return state == State.READY;
    }

    /** Retries a failed round, or completes the request if its deadline has passed. */
    final void tick(long now, Supplier<Reply> onTimeout) {
        if ((now >= deadline || endsEarly(now)) && state != State.ENDED) {
            Reply last = resultOnTimeout();
            finish(last != null ? last : onTimeout.get());
        } else if (state == State.WAITING) {
            state = State.READY;
        }
    }

    final Reply timeoutError() {
        return error != null
                ? error
                : Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "the primaries did not answer in time; see the nodes with: kv status");
    }

    final void startRound(long now) {
        InvariantViolation.require(state == State.READY, "rounds never overlap");
        List<String> nodes = targets();
        if (nodes.isEmpty()) {
            state = State.WAITING;
            return;
        }
        state = State.IN_FLIGHT;

        error = null;
        nodesQueried = nodes.size();

        ScanRequest part = request.forwarded(primaries.epoch(), deadline - now);
        Request subRequest = subRequest(part, nodes.size()).toBuilder().build();
        Round unused = primaries.ask(now, nodes, node -> subRequest, this::onReply);
    }

    private void onReply(Round round, Reply reply) {
        error = round.error();
        if (!reply.isError()) {
            recordPart(reply);
        }
        if (!round.isComplete() || state == State.ENDED) {
            return;
        }
        if (error == null) {
            state = State.READY;
            Reply merged = request.mode() == ScanRequest.Mode.ATOMIC
                    ? mergeIfAtomic(round)
                    : merge(round.replies());
            if (merged != null) {
                finish(merged);
            }
        } else if (error.errorClass() == ErrorClass.FATAL
                || error.errorClass() == ErrorClass.AUTH) {
            finish(error);
        } else {
            state = State.WAITING;
        }
    }

    private @Nullable Reply mergeIfAtomic(Round round) {
        return switch (keySet.afterRound(round.epoch(), round.replies())) {
            case HOLDS -> keySet.stamped(merge(round.replies()));
            case REPEAT -> null;
            case FAILED -> Reply.conflict();
        };
    }

    private void finish(Reply last) {
        state = State.ENDED;
        result = last;
    }
}
