package io.ringkv.transport.tls;

import io.netty.handler.ssl.SslHandler;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The TLS policy for the connections that a process opens. */
public interface Outgoing {
    Outgoing PLAIN = (host, port) -> CompletableFuture.completedStage(null);

    /** Completes with the TLS handler for a connection to this address, or with null for plaintext. */
    CompletionStage<@Nullable SslHandler> protectionTo(String host, int port);

    /**
     * Returns the error that the peer would have replied to the first request, if that error explains the handshake
     * failure; null otherwise.
     */
    default @Nullable Reply refusal(@Nullable Throwable failure) {
        return null;
    }

    /**
     * Records that a server rejected a plaintext connection. Returns whether later connections to this address will use
     * TLS.
     */
    default boolean refusedPlain(String host, int port) {
        return false;
    }
}
