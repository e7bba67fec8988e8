package io.ringkv.simulation.client;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

/**
 * Sends a simulated client's requests to the cluster, through the client library's core or directly to a random node.
 * A sender starts as the process of its host when it is created.
 */
public interface RequestSender {
    /** Receives the outcome of a request, once. Only a client that keeps track of its writes needs more than the reply. */
    interface Outcome {
        /** The request got a reply that is not an error. */
        void replied(Reply reply);

        /** Nothing was applied. */
        default void failed() {}

        /** The request may have been applied, or may still be. */
        default void unknown() {}
    }

    /**
     * Sends a request. Only one may be in flight.
     *
     * @param withId whether the request gets an id, so that it can be retried until its outcome is known
     */
    void submit(Request request, boolean withId, Outcome outcome);

    /** Throws on an error that no fault causes. A client whose requests are all refused would check nothing. */
    static void requireValidRequest(Reply error) {
        if (ErrorCode.WRONG_TYPE.name().equals(error.errorCode())) {
            throw new IllegalStateException("a simulated client sent an invalid request: " + error);
        }
    }
}
