package io.ringkv.transport;

/**
 * The time at which answers are given. An actor gives many in a row, and reading the clock would be a large part of each. So the
 * first answer after each event reads it for all. For the loop's own thread.
 */
final class AnswerClock {
    private boolean isRead;
    private long nanos;

    /** Notes that the actor gets an event, which may take it any time. */
    void event() {
        isRead = false;
    }

    long now() {
        if (!isRead) {
            isRead = true;
            nanos = System.nanoTime();
        }
        return nanos;
    }
}
