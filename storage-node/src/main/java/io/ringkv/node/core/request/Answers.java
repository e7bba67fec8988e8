package io.ringkv.node.core.request;

import io.ringkv.node.core.forward.FrameReceiver;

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
    private final FrameReceiver frames;
    private final Traces traces;
    private long epoch;
    private long open;
    private long openBytes;
    private long heldBytes;

    public Answers(Network network, FrameReceiver frames, Traces traces) {
        this.frames = frames;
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
        send(operation.connection(), operation.sequence(), full);
    }

    /** Replies to a request that is too malformed to become an operation. */
    public void reject(long connection, long sequence, Reply error) {
        send(connection, sequence, error);
    }

    private void send(long connection, long sequence, Reply reply) {
        if (FrameReceiver.isFramed(sequence)) {
            frames.reply(connection, sequence, reply);
        } else {
            network.answer(connection, sequence, reply);
        }
    }

    /** @param retryAfter when the client may try again */
    public void overloaded(Operation operation, String why, String retryAfter) {
        answer(operation, Reply.error(ErrorCode.OVERLOADED, why).with("retry-after", retryAfter));
    }

    public void unavailable(Operation operation, String why) {
        answer(operation, Reply.error(ErrorCode.UNAVAILABLE, why).with("slot", operation.slot()));
    }
}
