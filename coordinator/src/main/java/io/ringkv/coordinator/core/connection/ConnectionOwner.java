package io.ringkv.coordinator.core.connection;

import io.ringkv.protocol.Reply;

/** A component of a coordinator that opens connections itself. It gets only the events of its own connections. */
public interface ConnectionOwner {
    boolean owns(long connection);

    void connected(long connection);

    void reply(long connection, Reply reply);

    void disconnected(long connection);

    /** Handles timeouts. */
    default void tick(long now) {}
}
