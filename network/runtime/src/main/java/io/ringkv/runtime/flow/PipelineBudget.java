package io.ringkv.runtime.flow;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.session.PerPrimaryRequests;

import java.util.Arrays;

/**
 * Estimates the memory of one connection's in-flight requests. It counts their own bytes, and the replies that wait for
 * earlier ones. For each request without a reply it adds the size of recent replies on this connection. So a pipeline
 * of small requests for large values stays within the limit too.
 */
final class PipelineBudget {
    /** The first replies are assumed to take 1/16 of the limit each, so 16 requests can be in flight at first. */
    private static final int FIRST_REPLIES = 16;

    private static final int READ_KEYS_PER_REQUEST = 4;
    private static final int SENT = 1 << 31;

    private final int countMax;
    private final int bytesMax;
    private int[] costs = new int[16];

    /** How many requests each one counts for. */
    private int[] weights = new int[costs.length];

    /** How many replies each one stands for. */
    private int[] replies = new int[costs.length];

    private long first;
    private long next;
    private int awaitingReply;
    private int count;
    private long bytes;
    private long expectedReplyBytes;

    PipelineBudget(int countMax, int bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
        this.expectedReplyBytes = bytesMax / FIRST_REPLIES;
    }

    boolean full() {
        return count >= countMax || estimatedBytes() >= bytesMax;
    }

    boolean halfEmpty() {
        return count <= countMax / 2 && estimatedBytes() <= bytesMax / 2;
    }

    int count() {
        return count;
    }

    long bytes() {
        return bytes;
    }

    long expectedReplyBytes() {
        return expectedReplyBytes;
    }

    /** Returns the expected size of all replies that have not arrived yet. */
    long awaitedBytes() {
        return awaitingReply * expectedReplyBytes;
    }

    private long estimatedBytes() {
        return bytes + awaitedBytes();
    }

    void arrived(long sequence, AnyRequest request) {
        long size = request.valueBytes();
        Request line = request instanceof DataRequest onKeys ? onKeys.line() : (Request) request;
        for (int i = 0; line != null && i < line.argumentCount(); i++) {
            size += line.argumentBytes(i);
        }
        int cost = (int) Math.min(size, Integer.MAX_VALUE);
        add(sequence, cost, weightOf(request), request.commandCount());
    }

    /** The node splits such a write into an operation per key, some hundred at a time. A read takes far less for each. */
    private static int weightOf(AnyRequest request) {
        if (!(request instanceof DataRequest split && (split.isSplit() || split.isPerPrimary()))) {
            return request.commandCount();
        }
        int keys = Math.min(split.action().keyCount(), PerPrimaryRequests.KEYS_MAX);
        return split.writes() ? keys : 1 + keys / READ_KEYS_PER_REQUEST;
    }

    void arrived(long sequence, int cost) {
        add(sequence, cost, 1, 1);
    }

    /** Returns how many commands fit into the limits, and probably into the output of one run; at least 1. */
    int runCommandsMax() {
        long replyBytesMax = Math.min(bytesMax - estimatedBytes(), RunAction.REPLY_BYTES_MAX / 2);
        return (int)
                Math.max(1, Math.min(countMax - count, replyBytesMax / (expectedReplyBytes + 1)));
    }

    private void add(long sequence, int cost, int weight, int replyCount) {
        next = sequence + 1;
        if (next - first > costs.length) {
            grow();
        }
        costs[indexOf(sequence)] = cost;
        bytes += cost;
        awaitingReply += replyCount;
        replies[indexOf(sequence)] = replyCount;
        weights[indexOf(sequence)] = weight;
        count += weight;
    }

    /** Records the request's reply, which has been sent or waits for the replies to earlier requests. */
    void replied(long sequence, Reply reply) {
        int size = (int) Math.min(reply.blockBytes(), Integer.MAX_VALUE);
        // The estimate rises at once and falls slowly, because an underestimate would exceed the
        // memory limit. A refusal or a conflict often stands for a large value, so it must
        // not lower the estimate.
        if (!reply.isError(ErrorCode.OVERLOADED)
                && (size > 0 || reply.status() != Status.CONFLICT)) {
            int each = size / replies[indexOf(sequence)];
            expectedReplyBytes =
                    Math.max(each, expectedReplyBytes + (each - expectedReplyBytes) / 4);
        }
        awaitingReply -= replies[indexOf(sequence)];
        bytes += size - costs[indexOf(sequence)];
        costs[indexOf(sequence)] = size;
    }

    /** Records that the reply has been sent, and no longer counts toward the limit. */
    void sent(long sequence) {
        bytes -= costs[indexOf(sequence)];
        count -= weights[indexOf(sequence)];
        costs[indexOf(sequence)] = SENT;
        while (first < next && costs[indexOf(first)] == SENT) {
            first++;
        }
    }

    private int indexOf(long sequence) {
        return (int) sequence & costs.length - 1;
    }

    private void grow() {
        int[] old = costs;
        int[] oldWeights = weights;
        int[] oldReplies = replies;
        costs = Arrays.copyOf(old, 2 * old.length);
        weights = new int[costs.length];
        replies = new int[costs.length];
        for (long sequence = first; sequence < next - 1; sequence++) {
            costs[indexOf(sequence)] = old[(int) sequence & old.length - 1];
            weights[indexOf(sequence)] = oldWeights[(int) sequence & old.length - 1];
            replies[indexOf(sequence)] = oldReplies[(int) sequence & old.length - 1];
        }
    }
}
