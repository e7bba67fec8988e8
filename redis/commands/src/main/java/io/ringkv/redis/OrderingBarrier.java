package io.ringkv.redis;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * Keeps a keyspace-wide request in order with the other requests of its connection. A slot orders the requests for its
 * own keys, but a scan or a delete of all keys reaches the slots one after the other, and could overtake those requests
 * or be overtaken. So it starts only after the earlier requests have their replies, and later ones start only after its
 * reply. Several requests with the same verb need no order.
 * Cross-slot transactions count as one such verb: the node keeps consecutive ones in order.
 */
public final class OrderingBarrier {
    /** The verb of the in-flight requests if they are keyspace-wide. */
    private @Nullable Verb inFlightVerb;

    private @Nullable Request waiting;
    private final PushOrder pushes = new PushOrder();

    /** Returns the order of the requests that have passed this barrier. */
    public PushOrder pushes() {
        return pushes;
    }

    /**
     * Returns whether the request may start. If not, it is kept for {@link #release}, and no further request may be
     * read until then.
     */
    public boolean tryStart(Request request, boolean othersInFlight) {
        Verb verb = request.has(Option.CROSS_SLOT)
                ? Verb.TRANSACTION
                : needsOrder(request) ? request.verb() : null;
        if (othersInFlight && (verb != inFlightVerb || pushes.mustPauseFor(request))) {
            waiting = request;
            return false;
        }
        inFlightVerb = verb;
        return true;
    }

    /** A change of users or libraries goes to a coordinator, and could be overtaken in the same way. A subscriber expects the writes before a message to be visible. */
    private static boolean needsOrder(Request request) {
        return switch (request.verb()) {
            case CALL -> request.writes() && !request.hasKey();
            case BATCH -> hasKeylessPart(request);
            case SCAN, COUNT, DELETE_ALL, WAIT_SYNC, SET_USER, DELETE_USER, LIBRARIES, SET_CONFIG ->
                true;
            default -> false;
        };
    }

    private static boolean hasKeylessPart(Request batch) {
        for (Request part : batch.parts()) {
            if (part.invocation() != null && !part.hasKey()) {
                return true;
            }
        }
        return false;
    }

    public boolean hasWaitingRequest() {
        return waiting != null;
    }

    /** Returns the memory that the waiting and deferred requests take. */
    public long heldBytes() {
        return pushes.deferredBytes() + (waiting == null ? 0 : waiting.valueBytes());
    }

    /** Removes and returns the waiting request, if there is one. */
    public @Nullable Request release() {
        Request next = waiting;
        waiting = null;
        return next;
    }
}
