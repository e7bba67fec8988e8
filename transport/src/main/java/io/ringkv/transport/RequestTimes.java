package io.ringkv.transport;


import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

/**
 * Records, in a ring buffer, when each pending request of one connection reached the actor. It feeds the latency
 * statistics and the {@link SlowLog}. A fast request allocates nothing here, and the actor holds the pending requests
 * anyway.
 */
final class RequestTimes {
    /** The slow log status of a request whose client disconnected before the reply. */
    private static final String LEFT = "LEFT";

    /** Must be a power of two. Most connections have one request in flight at a time. */
    private static final int FIRST_OPEN = 4;

    private final SlowLog log;
    private final Latencies latencies;
    private final RequestCounts counts;
    private final String from;
    private @Nullable Request[] requests = new @Nullable Request[FIRST_OPEN];
    private long[] began = new long[FIRST_OPEN];
    private long first;
    private long next;
    private int open;
    private boolean ofServer;

    /** @param from the client's address */
    RequestTimes(SlowLog log, Latencies latencies, RequestCounts counts, String from) {
        this.log = log;
        this.latencies = latencies;
        this.counts = counts;
        this.from = from;
    }

    /** Marks the connection as coming from another server, which has already counted the requests that it forwards. */
    void ofServer() {
        ofServer = true;
    }

    /** Records the start of a request. Sequences only increase, with gaps for requests that are not timed. */
    void began(long sequence, long now, Request request) {
        if (open == 0) {
            first = sequence;
        }
        next = sequence + 1;
        while (next - first > requests.length) {
            grow();
        }
        requests[at(sequence)] = request;
        began[at(sequence)] = now;
        open++;
    }

    /** Returns the request with this sequence while it is in flight; otherwise null. */
    @Nullable
    Request open(long sequence) {
        return sequence >= first && sequence < next ? requests[at(sequence)] : null;
    }

    /** Records that the actor has replied. The time that the reply then waits for earlier replies does not count. */
    void answered(long sequence, long now, Reply reply) {
        Request request = open(sequence);
        if (request == null) {
            return;
        }
        requests[at(sequence)] = null;
        open--;
        long took = now - began[at(sequence)];
        if (request.verb().isData()) {
            latencies.add(now, took);
            if (!ofServer) {
                counts.answered(request, reply, took);
            }
        }
        if (log.isSlow(took)) {
            String code = reply.errorCode();
            String status = code == null ? reply.line().words().get(0) : code;
            log.add(SlowRequest.of(request, took, status, from));
        }
        while (first < next && requests[at(first)] == null) {
            first++;
        }
    }

    /** Returns how long the oldest pending request has waited; 0 if there is none. */
    long longestWaitNanos() {
        return open == 0 ? 0 : System.nanoTime() - began[at(first)];
    }

    /** Logs the slow requests that were pending when the client disconnected, because operators look for those. */
    void clientLeft() {
        long now = System.nanoTime();
        for (long sequence = first; open > 0 && sequence < next; sequence++) {
            Request request = requests[at(sequence)];
            if (request != null) {
                open--;
                requests[at(sequence)] = null;
                long took = now - began[at(sequence)];
                if (log.isSlow(took)) {
                    log.add(SlowRequest.of(request, took, LEFT, from));
                }
            }
        }
    }

    private int at(long sequence) {
        return (int) sequence & requests.length - 1;
    }

    private void grow() {
        @Nullable Request[] oldRequests = requests;
        long[] oldBegan = began;
        int mask = oldRequests.length - 1;
        requests = new @Nullable Request[2 * oldRequests.length];
        began = new long[2 * oldBegan.length];
        for (long sequence = first; sequence < first + oldRequests.length; sequence++) {
            requests[at(sequence)] = oldRequests[(int) sequence & mask];
            began[at(sequence)] = oldBegan[(int) sequence & mask];
        }
    }
}
