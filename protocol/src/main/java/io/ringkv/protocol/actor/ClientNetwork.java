package io.ringkv.protocol.actor;

import io.ringkv.protocol.Request;

/**
 * The network operations available to every {@link Actor}. No call blocks, and none fails: a connection that cannot be
 * opened or used is reported through {@link Actor#disconnected}. Messages on a closed connection are dropped.
 * Everything sent during an event loop turn is flushed together at its end.
 */
public interface ClientNetwork {
    /** The reason for a connection that timed out, as opposed to one that was refused. */
    String TIMEOUT_REASON = "it does not answer";

    /** Opens a connection; {@link Actor#connected} or {@link Actor#disconnected} reports the result. */
    long connect(String host, int port);

    /** Sends a request on a connection that the actor opened. */
    void request(long connection, Request request);

    /** Closes a connection once its buffered output has been written. */
    void close(long connection);
}
