package io.ringkv.http;

import java.util.concurrent.CompletionStage;

/** Handles the HTTP requests for some paths. */
public interface Endpoint {
    boolean serves(String path);

    /**
     * Returns the response asynchronously. Must not block, because all connections share one thread.
     *
     * @throws IllegalArgumentException if the request is invalid, with a message for the client
     */
    CompletionStage<HttpReply> handle(HttpCall httpRequest);

    /** Called when the port closes. */
    default void close() {}
}
