package io.ringkv.runtime.flow;

import io.ringkv.model.actor.ReplyOrder;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the requests of one connection from their arrival until their replies are sent, and decides whether more may
 * be read.
 */
public final class Pipeline {
    private final ReplyOrder order = new ReplyOrder();
    private final ReplyOrder.OrderedReplySink sender = this::send;
    private final PipelineBudget budget;
    private final GlobalInFlightLimit inFlightLimit;
    private final ReplyOrder.OrderedReplySink out;
    private long parkedBytes;
    private long countedReplyBytes;
    private int countedRequests;
    private int waiting;
    private boolean released;

    /** @param out receives each reply when it is next in order */
    public Pipeline(
            Limits limits, GlobalInFlightLimit inFlightLimit, ReplyOrder.OrderedReplySink out) {
        this.budget = new PipelineBudget(limits.pipelineRequestsMax(), limits.pipelineBytesMax());
        this.inFlightLimit = inFlightLimit;
        this.out = out;
    }

    /** Returns the sequence number for the request's reply. */
    public long arrived(AnyRequest request) {
        long sequence = order.register(request.tag());
        budget.arrived(sequence, request);
        countRequests();
        countReplyBytes();
        return sequence;
    }

    /** Returns how many commands the next run may have. A client that takes replies out of order wants none to wait for another. */
    public int runCommandsMax() {
        return order.allowsOutOfOrder() ? 1 : budget.runCommandsMax();
    }

    /** Returns the sequence number for the error reply to input that is not a valid request. */
    public long refused(@Nullable String tag) {
        long sequence = order.register(tag);
        budget.arrived(sequence, 0);
        countRequests();
        return sequence;
    }

    private void countRequests() {
        int requests = released ? 0 : budget.count() - waiting;
        inFlightLimit.add(requests - countedRequests);
        countedRequests = requests;
    }

    /** Takes a request out of the global limit while it waits for data, or counts it again. */
    public void waitsForData(boolean waits) {
        waiting += waits ? 1 : -1;
        countRequests();
    }

    public void complete(long sequence, Reply reply) {
        parkedBytes += reply.blockBytes();
        budget.replied(sequence, reply);
        countReplyBytes();
        order.complete(sequence, reply, sender);
    }

    /** One request is exempt, so that many blocked or new connections do not add up to the global limit. */
    private void countReplyBytes() {
        long bytes =
                released ? 0 : Math.max(0, budget.awaitedBytes() - budget.expectedReplyBytes());
        inFlightLimit.addReplyBytes(bytes - countedReplyBytes);
        countedReplyBytes = bytes;
    }

    private void send(long sequence, Reply reply) {
        budget.sent(sequence);
        countRequests();
        parkedBytes -= reply.blockBytes();
        out.send(sequence, reply);
    }

    /** Returns the bytes of the values in replies that wait for earlier ones. */
    public long parkedBytes() {
        return parkedBytes;
    }

    /** Returns the size of the requests in flight, and of the replies that wait for earlier ones. */
    public long bytes() {
        return budget.bytes();
    }

    public long expectedReplyBytes() {
        return budget.expectedReplyBytes();
    }

    public void allowOutOfOrderReplies() {
        order.allowOutOfOrder();
    }

    /** Returns the number of requests whose replies have not been written. */
    public long size() {
        return order.pending();
    }

    public boolean isEmpty() {
        return order.pending() == 0;
    }

    /** Whether requests are in flight that the client expects to be executed before its next one. */
    public boolean keepsOrder() {
        return !isEmpty() && !order.allowsOutOfOrder();
    }

    /**
     * Whether reading must pause. A pipeline with out-of-order replies is exempt from the global limit, because a few
     * requests for a slot without a majority must not block those for other slots.
     *
     * @param wasFull if so, the pipeline stays full until it is half empty
     */
    public boolean isFull(boolean wasFull) {
        return (wasFull ? !budget.halfEmpty() : budget.full())
                || !order.allowsOutOfOrder()
                        && (inFlightLimit.throttles(wasFull ? 2 * budget.count() : budget.count())
                                || inFlightLimit.throttlesReplies(budget.awaitedBytes()));
    }

    /** Removes this pipeline's requests from the global count, because the connection is closed. */
    public void release() {
        released = true;
        countRequests();
        countReplyBytes();
    }
}
