package io.ringkv.protocol.actor;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Request;

/** A process that only sends requests. It accepts no connections, and sends its requests immediately. */
public interface ClientActor extends Actor {
    @Override
    default void start(long now) {
        // A client connects lazily, when it has a request to send.
    }

    @Override
    default void accepted(long now, long connection) {
        throw new IllegalStateException("a client accepts no connections");
    }

    @Override
    default void request(long now, long connection, long sequence, Request request) {
        throw new IllegalStateException("a client receives no requests");
    }

    @Override
    default void push(long now, long connection, Push push) {
        // Most clients subscribe to nothing.
    }

    @Override
    default void endTurn(long now) {
        // Nothing is deferred to the end of an event loop turn.
    }
}
