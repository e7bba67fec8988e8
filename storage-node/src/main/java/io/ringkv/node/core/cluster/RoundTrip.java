package io.ringkv.node.core.cluster;

/** How soon a peer confirms reads. The number of a round is the time at which it was sent. */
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

    /** Returns what the last confirmation took, or how long the next one has been awaited if that is longer. */
    public long nanos(long now) {
        return isAwaited ? Math.max(lastNanos, now - awaitedSince) : lastNanos;
    }
}
