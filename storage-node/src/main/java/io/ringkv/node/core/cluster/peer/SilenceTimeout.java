package io.ringkv.node.core.cluster.peer;

/**
 * Decides when a connection has been silent for too long. While its own event loop stalls, a node neither sends requests
 * nor reads replies. It would then close all its connections at once, and lose its primaries as if it were partitioned.
 * So the timeout starts again after a stall.
 */
public final class SilenceTimeout {
    /** A pause between two ticks of this fraction of the timeout is a stall. */
    private static final int STALL_DIVISOR = 4;

    /** A loop that stalls again and again must still notice a dead connection. */
    private static final int TIMEOUTS_MAX = 3;

    private final long timeoutNanos;
    private long tickedAt;
    private long resumedAt;

    public SilenceTimeout(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    public void tick(long now) {
        if (now - tickedAt > timeoutNanos / STALL_DIVISOR) {
            resumedAt = now;
        }
        tickedAt = now;
    }

    /** Whether a connection that last received something at that time has timed out by the last tick. */
    public boolean hasExpired(long lastReceivedAt) {
        return tickedAt - Math.max(lastReceivedAt, resumedAt) > timeoutNanos
                || tickedAt - lastReceivedAt > TIMEOUTS_MAX * timeoutNanos;
    }
}
