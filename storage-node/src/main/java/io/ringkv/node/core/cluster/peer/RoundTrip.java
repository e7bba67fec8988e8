package io.ringkv.node.core.cluster.peer;

/**
 * A peer's round-trip time for read confirmations. The number of a confirmation round is the time at which it was sent.
 */
public final class RoundTrip {
    /** More than the network latency between any two regions. */
    private static final long SLOW_NANOS = 500_000_000L;

    private boolean isSlow;
    private long lastNanos;
    private long newestRound;
    private boolean isPending;
    private long pendingSince;

    public void onSent(long round) {
        newestRound = round;
        pendingSince = isPending ? pendingSince : round;
        isPending = true;
    }

    public void confirmed(long now, long round) {
        lastNanos = now - round;
        isPending = round < newestRound;
        pendingSince = now;
    }

    void tick(long now) {
        isSlow = nanos(now) > SLOW_NANOS;
    }

    /** Whether the peer was overloaded or stalled at the last tick. */
    public boolean isSlow() {
        return isSlow;
    }

    /** Returns the latency of the last confirmation, or the age of the pending one if that is longer. */
    public long nanos(long now) {
        return isPending ? Math.max(lastNanos, now - pendingSince) : lastNanos;
    }
}
