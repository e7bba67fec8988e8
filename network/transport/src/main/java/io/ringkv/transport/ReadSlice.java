package io.ringkv.transport;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Verb;

/**
 * The time slice of one connection: how much of its input is read before the event loop serves other connections.
 * Without a bound over all connections, hundreds of deep pipelines would make one event loop iteration last for seconds: its
 * requests would fill the heap, and other nodes would consider this one dead. Unread input waits in the sockets. Must
 * be used only on the event loop thread.
 */
public final class ReadSlice {
    public static final int ITERATION_REQUESTS_MAX = 2_048;

    /** The number of requests that each client may still send once the iteration is full. */
    public static final int REQUESTS_MIN = 32;

    /** The values of a larger turn would outlive garbage collections, and hit the limit for unconfirmed reads. */
    private static final long TURN_BYTES_MAX = 512 << 10;

    /** The estimate for a new connection is large, and several of these should still share a turn. */
    private static final int REPLY_DIVISOR = 8;

    private static final long NANOS_MAX = 5_000_000L;

    /** This many cheap requests share one reading of the clock. */
    private static final int REQUESTS_PER_CLOCK_READ = 16;

    private int iterationRequests;
    private long turnBytes;
    private int requests;
    private int sinceClockRead;
    private long startedAt;
    private long now;

    /** Starts the slice of a connection that has input. */
    public void begin() {
        startedAt = System.nanoTime();
        now = startedAt;
        requests = 0;
        sinceClockRead = 0;
    }

    /** Counts a request that is about to be served. Returns its timestamp, which is never before its arrival. */
    public long countRequest(Inbound found) {
        if (sinceClockRead >= REQUESTS_PER_CLOCK_READ) {
            sinceClockRead = 0;
            now = System.nanoTime();
        }
        int count = found instanceof AnyRequest request ? request.commandCount() : 1;
        sinceClockRead = found instanceof AnyRequest request && isCheap(request)
                ? sinceClockRead + count
                : REQUESTS_PER_CLOCK_READ;
        requests += count;
        iterationRequests += count;
        return now;
    }

    private static boolean isCheap(AnyRequest request) {
        Invocation command = request.invocation();
        return command != null
                ? command.keys().size() == 1
                : request.commandCount() > 1
                        || request.verb() == Verb.GET
                        || request.verb() == Verb.PUT;
    }

    /**
     * @param fromServer whether the peer is a server. Its messages complete requests that are already in flight, so a
     *     full iteration does not delay them.
     */
    public boolean isExhausted(boolean fromServer) {
        return now - startedAt > NANOS_MAX
                || !fromServer
                        && iterationRequests > ITERATION_REQUESTS_MAX
                        && requests >= REQUESTS_MIN;
    }

    /** Counts the values of a request, or a part of those that a read is expected to return. */
    public void countBytes(AnyRequest request, long expectedReplyBytes) {
        turnBytes += request.valueBytes()
                + (request.writes()
                        ? 0
                        : request.commandCount() * expectedReplyBytes / REPLY_DIVISOR);
    }

    public boolean isTurnLarge() {
        return turnBytes >= TURN_BYTES_MAX;
    }

    public void endIteration() {
        iterationRequests = 0;
    }

    public void endTurn() {
        turnBytes = 0;
    }
}
