package io.ringkv.transport;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * Keeps a request about all keys in its place among the other requests of its connection. A slot orders the requests about its
 * own keys, but a list or a delete of all keys reaches the slots one after the other, and would pass those or be passed. So it
 * begins when the earlier requests are answered, and later ones begin when it is. Several of one verb need no order.
 */
final class Barrier {
    /** The verb of the open requests if they are about all keys. */
    private @Nullable Verb open;

    private @Nullable Request waiting;

    /** Returns whether the request may begin. If not, it is kept for {@link #release}, and none may be read before. */
    boolean lets(Request request, boolean othersAreOpen) {
        Verb verb = needsOrder(request.verb()) ? request.verb() : null;
        if (othersAreOpen && verb != open) {
            waiting = request;
            return false;
        }
        open = verb;
        return true;
    }

    /** A change of the users goes to a coordinator, and would be passed in the same way. */
    private static boolean needsOrder(Verb verb) {
        return switch (verb) {
            case SCAN, COUNT, DELETE_ALL, SET_USER, DELETE_USER -> true;
            default -> false;
        };
    }

    boolean holdsOne() {
        return waiting != null;
    }

    /** Returns the memory that the values of the waiting request take. */
    long heldBytes() {
        return waiting == null ? 0 : waiting.valueBytes();
    }

    /** Returns the request that has waited, if there is one. */
    @Nullable
    Request release() {
        Request next = waiting;
        waiting = null;
        return next;
    }
}
