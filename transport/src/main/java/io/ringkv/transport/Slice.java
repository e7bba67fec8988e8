package io.ringkv.transport;


import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/**
 * How much of one connection is read before the others have their turn. Without a bound over all connections, hundreds of deep
 * pipelines would make one turn last for seconds: its requests would fill the heap, and other nodes would take this one for dead.
 * What is not read waits in the sockets. For the loop's own thread.
 */
final class Slice {
    /** Larger turns save no more messages or writes. */
    static final int FULL_TURN = 2_048;

    /** What a client still gets of a full turn. */
    static final int REQUESTS_MIN = 32;

    private static final long NANOS_MAX = 5_000_000L;

    /** So many requests that take little time share one reading of the clock. */
    private static final int QUICK_MAX = 16;

    private int ofTurn;
    private int requests;
    private int quick;
    private long began;
    private long now;

    /** Begins with a connection whose bytes have arrived. */
    void begin() {
        began = System.nanoTime();
        now = began;
        requests = 0;
        quick = 0;
    }

    /** Counts a request that is about to be served. Returns the time for it, which is never before its arrival. */
    long take(Inbound found) {
        if (quick == QUICK_MAX) {
            quick = 0;
            now = System.nanoTime();
        }
        quick = isQuick(found) ? quick + 1 : QUICK_MAX;
        requests++;
        ofTurn++;
        return now;
    }

    private static boolean isQuick(Inbound found) {
        return found instanceof Request request
                && (request.verb() == Verb.GET || request.verb() == Verb.PUT || request.verb() == Verb.CALL && request.keys().size() == 1);
    }

    /** @param ofServer what servers send finishes requests that are open already, so a full turn does not hold it up */
    boolean isOver(boolean ofServer) {
        return now - began > NANOS_MAX
                || !ofServer && ofTurn > FULL_TURN && requests >= REQUESTS_MIN;
    }

    void endTurn() {
        ofTurn = 0;
    }
}
