package io.ringkv.node.core.cluster;

/**
 * A peer's round-trip time for read confirmations. The number of a confirmation round is the time at which it was sent.
 */
public final class RoundTrip {
    private long lastNanos;
    private long newestRound;
    private boolean isAwaited;
    private long awaitedSince;

    public void asked(long round) {
        newestRound = round;
        awaitedSince = isAwaited ? awaitedSince : round;
        isAwaited = true;
    }

    public void confirmed(long now, long round) {
        lastNanos = now - round;
        isAwaited = round < newestRound;
        awaitedSince = now;
    }

    /** Returns the latency of the last confirmation, or the age of the pending one if that is longer. */
    public long nanos(long now) {
        return isAwaited ? Math.max(lastNanos, now - awaitedSince) : lastNanos;
    }
}
