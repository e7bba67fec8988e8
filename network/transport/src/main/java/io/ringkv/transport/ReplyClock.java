package io.ringkv.transport;

/**
 * A cached clock for timing replies. An actor sends many replies in a row, and reading the clock would be a large part
 * of each one's cost. So the first reply after each event reads the clock for all. For the event loop thread only.
 */
public final class ReplyClock {
    private boolean isCached;
    private long nanos;

    /** Discards the cached time before the actor gets an event, which may take arbitrarily long. */
    public void invalidate() {
        isCached = false;
    }

    public long now() {
        if (!isCached) {
            isCached = true;
            nanos = System.nanoTime();
        }
        return nanos;
    }
}
