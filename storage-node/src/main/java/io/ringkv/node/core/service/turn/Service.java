package io.ringkv.node.core.service.turn;

/**
 * A feature that spans slots or outlasts a request. {@code NodeParts} lists the services, and each event reaches them in that
 * order. A turn ends with the three steps below, in the order in which they are declared.
 */
public interface Service {
    void tick(long now);

    /** Whether another turn should follow at once. */
    default boolean hasPendingWork() {
        return false;
    }

    /** Follows the requests of the turn. What it writes or reads is replicated and confirmed in this turn. */
    default void beginTurnEnd(long now) {}

    /** Like {@link #beginTurnEnd}, but after the slots that have recovered in this turn have begun to serve. */
    default void continueLongWork(long now) {}

    /** Follows the replication of the turn's records, and sends the replies that no longer wait. */
    default void endTurn(long now) {}

    /** A client no longer waits for its requests, or its connection has closed. */
    default void abandoned(long connection) {}

    /** An accepted connection has closed. */
    default void disconnected(long now, long connection) {}
}
