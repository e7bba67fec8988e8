package io.ringkv.protocol.actor;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Users;

/**
 * What an {@link Actor} may ask of the network. No call blocks, and none fails: a connection that cannot be opened or
 * used ends in {@link Actor#disconnected}. Messages on an ended connection are dropped. Everything sent during a turn
 * leaves together at its end.
 */
public interface Network {
    /** The reason for a connection that timed out, as opposed to one that was refused. */
    String NO_ANSWER = "it does not answer";

    /** Opens a connection; {@link Actor#connected} or {@link Actor#disconnected} reports the result. */
    long connect(String host, int port);

    /** Sends a request on a connection that the actor opened. */
    void request(long connection, Request request);

    /** Answers the request of this connection and sequence, exactly once. The reply gets the request's tag. */
    void answer(long connection, long sequence, Reply reply);

    /**
     * Lets the tagged replies of this accepted connection overtake each other from now on. Each leaves when it is
     * given, and does not wait for the replies to earlier requests.
     */
    void allowOvertaking(long connection);

    /** Sends a push on a connection that subscribed to it. */
    void push(long connection, Push push);

    /** Returns about how many bytes the other side of an accepted connection has not taken yet. */
    default long unsentBytes(long connection) {
        return 0;
    }

    /** From now on, clients are admitted and judged by these users. */
    default void admit(Users users) {
        // A process that accepts no connections has no use for them.
    }

    /** Closes a connection after everything sent on it has left. */
    void close(long connection);
}
