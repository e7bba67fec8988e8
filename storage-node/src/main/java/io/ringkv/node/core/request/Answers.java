package io.ringkv.node.core.request;

import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.actor.Network;

/**
 * Ends operations. Every answer passes through this class, so that each operation is answered exactly once and counted.
 * A client with an old epoch also learns the newer one.
 */
public final class Answers {
    private final Network network;
    private final Traces traces;
    private long epoch;
    private long open;
    private long openBytes;
    private long heldBytes;

    public Answers(Network network, Traces traces) {
        this.network = network;
        this.traces = traces;
    }

    /** Returns the log of traced operations. */
    public Traces traces() {
        return traces;
    }

    public void epoch(long newEpoch) {
        epoch = newEpoch;
    }

    public void opened(Operation operation) {
        open++;
        openBytes += operation.request().valueBytes();
        traces.received(operation);
    }

    /** Returns the number of admitted operations without an answer. */
    public long open() {
        return open;
    }

    /** Returns the bytes of the values in unanswered operations. */
    public long openBytes() {
        return openBytes;
    }

    /** Counts the values in the answer to a write that waits for its replicas. */
    public void hold(Reply success) {
        heldBytes += success.blockBytes();
    }

    public void release(Reply success) {
        heldBytes -= success.blockBytes();
    }

    public long heldBytes() {
        return heldBytes;
    }

    public void answer(Operation operation, Reply reply) {
        open--;
        openBytes -= operation.request().valueBytes();
        InvariantViolation.require(open >= 0, "every operation is answered once");
        Reply full = reply;
        if (operation.request().has(Option.EPOCH)
                && operation.request().longOption(Option.EPOCH, 0) < epoch) {
            full = reply.with("epoch", epoch);
        }
        traces.answered(operation, full);
        network.answer(operation.connection(), operation.sequence(), full);
    }

    /** @param retryAfter when the client may try again */
    public void overloaded(Operation operation, String why, String retryAfter) {
        answer(operation, Reply.error(ErrorCode.OVERLOADED, why).with("retry-after", retryAfter));
    }

    public void unavailable(Operation operation, String why) {
        answer(operation, Reply.error(ErrorCode.UNAVAILABLE, why).with("slot", operation.slot()));
    }
}
