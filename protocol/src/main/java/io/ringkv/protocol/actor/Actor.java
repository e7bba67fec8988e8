package io.ringkv.protocol.actor;

import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

/**
 * The event interface of a process: one method for each event that can reach it. Implementations are deterministic.
 * {@code now} is a monotonic clock in nanoseconds, and all output goes through a {@link ClientNetwork}. All calls come from one
 * thread. An event loop turn is any number of calls, followed by {@link #endTurn}.
 */
public interface Actor {
    /** Starts the process; called once, before any other call. */
    void start(long now);

    /** Another process opened a connection to this one. */
    default void accepted(long now, long connection) {}

    /** A request arrived. The actor replies through its network, with the same connection and sequence. */
    void request(long now, long connection, long sequence, Request request);

    /** Like {@link #request}, for a request on keys. An actor without data refuses it as it does the text form. */
    default void keyRequest(long now, long connection, long sequence, KeyRequest request) {
        request(now, connection, sequence, request.toText());
    }

    /** Whether a script of the request may use other keys than those that it declares. */
    default boolean mayUseUndeclaredKeys(KeyRequest request) {
        return true;
    }

    /** An outbound connection is established. */
    void connected(long now, long connection);

    /** A reply to a request of this actor arrived; it carries the request's tag. */
    void reply(long now, long connection, Reply reply);

    /** More of a long reply has arrived, which is still incomplete. */
    default void replyProgressed(long now, long connection) {
        // Only storage nodes send each other replies that can take longer than a timeout.
    }

    /** A push arrived on a connection where this actor subscribed to it. */
    void push(long now, long connection, Push push);

    /** An inbound or outbound connection has closed, or an outbound connection could not be opened. */
    void disconnected(long now, long connection);

    /**
     * An outbound connection could not be opened.
     *
     * @param reason the human-readable reason; continues the sentence "it cannot be reached, ..."
     */
    default void notConnected(long now, long connection, String reason) {
        disconnected(now, connection);
    }

    /** A client has abandoned its pending requests. They still get replies, but need not be executed. */
    default void abandoned(long connection) {
        // Most requests are executed at once, so there is nothing to cancel.
    }

    /** A client that waits in a blocking command has closed its output, or its connection is about to be closed. */
    default void cancelWait(long connection) {
        // Only storage nodes let clients wait.
    }

    /** The timer tick; called at least every {@link #TICK_NANOS}. */
    void tick(long now);

    /** Ends the turn: its writes are stored and its messages are sent now. */
    void endTurn(long now);

    /** Whether work remains, so that another turn should run as soon as the queued events are handled. */
    default boolean hasPendingWork() {
        return false;
    }

    /** The longest time between two ticks, nanoseconds. */
    long TICK_NANOS = 50_000_000L;

    /** The tick period. It is below {@link #TICK_NANOS}, to leave a margin for a late timer. */
    long TICK_PERIOD_NANOS = TICK_NANOS * 4 / 5;
}
