package io.ringkv.transport;


import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

/**
 * When each open request of one connection reached the actor. From this follow the latencies, and slow requests reach
 * the {@link SlowLog}. A quick request allocates nothing here, and the actor holds the open requests anyway.
 */
final class RequestTimes {
    /** The status of a request whose client did not wait for the answer. */
    private static final String LEFT = "LEFT";

    /** A power of two. Most connections wait for one answer at a time. */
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

    /** Requests come from another server from now on, which has counted them itself. */
    void ofServer() {
        ofServer = true;
    }

    /** Sequences only grow, with gaps for requests that the actor does not answer. */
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

    /** Returns the request while the actor has it. */
    @Nullable
    Request open(long sequence) {
        return sequence >= first && sequence < next ? requests[at(sequence)] : null;
    }

    /** The actor has answered the request. The time that its reply waits for earlier ones does not count. */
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

    /** Returns how long the oldest open request has waited; 0 if there is none. */
    long longestWaitNanos() {
        return open == 0 ? 0 : System.nanoTime() - began[at(first)];
    }

    /** The client is gone. Operators look for the requests that it waited for in vain, so slow ones are logged. */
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
