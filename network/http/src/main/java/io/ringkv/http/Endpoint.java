package io.ringkv.http;

import java.util.concurrent.CompletionStage;

/** Handles the HTTP requests for some paths. */
public interface Endpoint {
    boolean serves(String path);

    /** Returns the response asynchronously. Must not block, because all connections share one thread. */
    CompletionStage<HttpReply> handle(HttpCall httpRequest);

    /** Called when the port closes. */
    default void close() {}
}
