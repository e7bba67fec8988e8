package io.ringkv.protocol.actor;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

/**
 * One process as the outside world sees it: one call for each event that can reach it. Implementations are
 * deterministic. {@code now} is a monotonic clock in nanoseconds, and effects leave through {@link Network}. All calls
 * come from one thread. A turn is any number of calls, closed by {@link #endTurn}.
 */
public interface Actor {
    /** Starts the process; called once, before any other call. */
    void start(long now);

    /** Another process opened a connection to this one. */
    void accepted(long now, long connection, boolean fromLoopback);

    /**
     * A request arrived. The actor answers it through {@link Network#answer}, with the same connection and sequence.
     */
    void request(long now, long connection, long sequence, Request request);

    /** A connection that this actor asked for is open. */
    void connected(long now, long connection);

    /** A request of this actor was answered; the reply carries the request's tag. */
    void reply(long now, long connection, Reply reply);

    /** A push arrived on a connection where this actor subscribed to it. */
    void push(long now, long connection, Push push);

    /** A connection of either kind has ended, or one that this actor asked for could not be opened. */
    void disconnected(long now, long connection);

    /**
     * A connection that this actor asked for could not be opened.
     *
     * @param why for people: continues the sentence "it cannot be reached, ..."
     */
    default void notConnected(long now, long connection, String why) {
        disconnected(now, connection);
    }

    /** A client has given up on its open requests. They are still answered, but need not be executed. */
    default void abandoned(long connection) {
        // Most requests do not wait.
    }

    /** Time passed; called at least every {@link #TICK_NANOS}. */
    void tick(long now);

    /** Ends the turn: its effects are stored and sent now. */
    void endTurn(long now);

    /** Whether work is left for which another turn should follow at once, after the events that wait. */
    default boolean unfinished() {
        return false;
    }

    /** The longest time between two ticks, nanoseconds. */
    long TICK_NANOS = 50_000_000L;

    /** The period of the ticks. It is below {@link #TICK_NANOS}, to leave room for a late timer. */
    long TICK_PERIOD_NANOS = TICK_NANOS * 4 / 5;
}
