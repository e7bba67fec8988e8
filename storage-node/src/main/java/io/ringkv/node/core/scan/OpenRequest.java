package io.ringkv.node.core.scan;

import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * A client's request about the keys of all slots, until its one answer. It asks the primaries in rounds. A round in
 * which one of them cannot answer is repeated, up to the request's deadline.
 */
abstract class OpenRequest {
    private enum State {
        /** The next round can begin. */
        READY,
        /** A round is under way. */
        ASKS,
        /** A round has failed; the next tick repeats it. */
        WAITS,
        ENDED
    }

    final Primaries primaries;
    final Request request;
    private final long deadline;
    private final List<Reply> replies = new ArrayList<>();
    private State state = State.READY;
    private int asked;
    private int missing;
    private @Nullable Reply error;
    private @Nullable Reply answer;

    OpenRequest(Primaries primaries, Request request, long deadline) {
        this.primaries = primaries;
        this.request = request;
        this.deadline = deadline;
    }

    /** Returns the nodes to ask in the next round. */
    abstract List<String> targets();

    /** Completes the question of the next round. */
    abstract Request.Builder question(Request.Builder part, int nodes);

    /** Notes what a node has done, also in a round that fails because another node cannot answer. */
    abstract void done(Reply part);

    /** Takes the answers of a round. Returns the answer to the client, or null if another round is needed. */
    abstract @Nullable Reply take(List<Reply> parts);

    /** Returns the answer when the time is over; null if there is none yet. */
    abstract @Nullable Reply unfinished();

    /** Returns the memory of what the rounds have found so far. */
    long foundBytes() {
        return 0;
    }

    /** Returns the most memory that the replies of one node take. */
    long partBytes() {
        return 0;
    }

    /** Returns the memory of what was found, and of the replies that are awaited. */
    final long heldBytes() {
        return foundBytes() + (state == State.ASKS ? asked * partBytes() : 0);
    }

    /** Returns the answer to the client once there is one. */
    final @Nullable Reply answer() {
        return answer;
    }

    final boolean isReady() {
        return state == State.READY;
    }

    /** Repeats a failed round, or ends the request if its time is over. */
    final void tick(long now) {
        if (now >= deadline && state != State.ENDED) {
            Reply last = unfinished();
            end(last != null ? last : error != null ? error : tooLate());
        } else if (state == State.WAITS) {
            state = State.READY;
        }
    }

    private static Reply tooLate() {
        return Reply.error(
                ErrorCode.UNAVAILABLE,
                "the primaries did not answer in time; see the nodes with: kv status");
    }

    /** Begins the next round. */
    final void goOn(long now) {
        InvariantViolation.require(state == State.READY, "one round begins after the other");
        List<String> nodes = targets();
        if (nodes.isEmpty()) {
            state = State.WAITS;
            return;
        }
        state = State.ASKS;
        replies.clear();
        error = null;
        asked = nodes.size();
        missing = asked;
        Request.Builder part = request.toBuilder()
                .tag(null)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, primaries.epoch())
                .option(Option.TIMEOUT, Math.max(1, (deadline - now) / 1_000_000) + "ms");
        Request question = question(part, nodes.size()).build();
        for (String node : nodes) {
            primaries.ask(now, node, question, this::arrived);
        }
    }

    private void arrived(Reply reply) {
        if (reply.isError()) {
            error = reply;
        } else {
            replies.add(reply);
            done(reply);
        }
        missing--;
        if (missing > 0 || state == State.ENDED) {
            return;
        }
        if (error == null) {
            state = State.READY;
            Reply complete = take(replies);
            if (complete != null) {
                end(complete);
            }
        } else if (error.errorClass() == ErrorClass.FATAL
                || error.errorClass() == ErrorClass.AUTH) {
            end(error);
        } else {
            state = State.WAITS;
        }
    }

    private void end(Reply last) {
        state = State.ENDED;
        answer = last;
    }
}
