package io.ringkv.client;

/**
 * Receives published messages, each at most once. Its methods are called on a dedicated thread, so they may block; unread
 * messages then wait on the node, which disconnects a subscriber that falls too far behind.
 */
@FunctionalInterface
public interface MessageListener {
    /** Called for each message, one at a time. An exception ends the subscription. */
    void received(Message message);

    /** Called when the connection is lost, and for each failed attempt to subscribe again. The client keeps retrying. */
    default void interrupted(String why) {
        // Most applications just wait for the retry.
    }

    /** Called when the subscription is active again. Messages that were published meanwhile are lost. */
    default void missed() {
        // Only an application that derives state from messages has something to reload.
    }
}
