package io.ringkv.transport;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.Arrays;

/**
 * Estimates the memory of one connection's in-flight requests. It counts their own bytes, and the replies that wait for
 * earlier ones. For each request without a reply it adds the size of recent replies on this connection. So a pipeline
 * of small requests for large values stays within the limit too.
 */
final class OpenRequests {
    /** The first replies are assumed to take 1/16 of the limit each, so 16 requests can be in flight at first. */
    private static final int FIRST_REPLIES = 16;

    private static final int LEFT = 1 << 31;

    private final int countMax;
    private final int bytesMax;
    private int[] costs = new int[16];
    private long first;
    private long next;
    private int unanswered;
    private int count;
    private long bytes;
    private long expectedReplyBytes;

    OpenRequests(int countMax, int bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
        this.expectedReplyBytes = bytesMax / FIRST_REPLIES;
    }

    boolean full() {
        return count >= countMax || held() >= bytesMax;
    }

    boolean halfEmpty() {
        return count <= countMax / 2 && held() <= bytesMax / 2;
    }

    private long held() {
        return bytes + unanswered * expectedReplyBytes;
    }

    void arrived(long sequence, Request request) {
        long size = request.valueBytes();
        for (int i = 0; i < request.argumentCount(); i++) {
            size += request.argumentBytes(i);
        }
        arrived(sequence, (int) Math.min(size, Integer.MAX_VALUE));
    }

    void arrived(long sequence, int cost) {
        next = sequence + 1;
        if (next - first > costs.length) {
            grow();
        }
        costs[at(sequence)] = cost;
        bytes += cost;
        unanswered++;
        count++;
    }

    /** Records the request's reply, which has been sent or waits for the replies to earlier requests. */
    void answered(long sequence, Reply reply) {
        int size = (int) Math.min(reply.blockBytes(), Integer.MAX_VALUE);
        // The estimate rises at once and falls slowly, because an underestimate would exceed the
        // memory limit.
        expectedReplyBytes = Math.max(size, expectedReplyBytes + (size - expectedReplyBytes) / 4);
        unanswered--;
        bytes += size - costs[at(sequence)];
        costs[at(sequence)] = size;
    }

    /** Records that the reply has been sent, and no longer counts toward the limit. */
    void left(long sequence) {
        bytes -= costs[at(sequence)];
        count--;
        costs[at(sequence)] = LEFT;
        while (first < next && costs[at(first)] == LEFT) {
            first++;
        }
    }

    private int at(long sequence) {
        return (int) sequence & costs.length - 1;
    }

    private void grow() {
        int[] old = costs;
        costs = Arrays.copyOf(old, 2 * old.length);
        for (long sequence = first; sequence < next - 1; sequence++) {
            costs[at(sequence)] = old[(int) sequence & old.length - 1];
        }
    }
}
