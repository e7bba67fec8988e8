package io.ringkv.simulation.client;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.ClientActor;

/**
 * Sends a simulated client's requests to the cluster, through the client library's core or directly to a random node.
 */
public interface RequestSender extends ClientActor {
    /** Receives the outcome of a request, once. */
    interface Outcome {
        /** The request got a reply that is not an error. */
        void replied(Reply reply);

        /** Nothing was applied. */
        void failed();

        /** The request may have been applied, or may still be. */
        void unknown();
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
