package io.ringkv.node.core.service.transaction.manager;

/** The rate and the mean latency of the transactions in the last complete interval, for {@code kv status}. */
final class RecentRate {
    private static final long INTERVAL_NANOS = 2_000_000_000L;

    private long startedAt;
    private long completedBefore;
    private long waitedBefore;
    private long perSecond;
    private long meanWaitNanos;

    /** Takes the totals since the start of the process. */
    void update(long now, long completed, long waitedNanos) {
        long elapsed = Math.abs(now - startedAt);
        if (elapsed >= INTERVAL_NANOS) {
            long count = completed - completedBefore;
            perSecond = (long) Math.ceil(count * 1e9 / elapsed);
            meanWaitNanos = (waitedNanos - waitedBefore) / Math.max(1, count);
            startedAt = now;
            completedBefore = completed;
            waitedBefore = waitedNanos;
        }
    }

    long perSecond() {
        return perSecond;
    }

    long meanWaitNanos() {
        return meanWaitNanos;
    }
}
