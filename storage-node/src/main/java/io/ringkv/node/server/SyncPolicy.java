package io.ringkv.node.server;

import java.util.concurrent.atomic.AtomicLong;

/** Decides from the duration of recent syncs where the next one runs, and how many may be in flight. */
final class SyncPolicy {
    /** Up to this duration, waking another thread and then the loop is a large part of a write's latency. */
    private static final long SHORT_NANOS = 250_000;

    /** Below this duration, overlapping syncs would mostly make the batches smaller, and so cost CPU. */
    private static final long LONG_NANOS = 500_000;

    /** A loop with more inputs between two syncs has better things to do than to wait for the disk. */
    private static final int QUIET_INPUTS_MAX = 8;

    /** A sync counts for this part of the average, so one stall ends the syncs on the loop for a while. */
    private static final int SMOOTHING = 16;

    private final int concurrentSyncsMax;
    private final AtomicLong averageNanos = new AtomicLong(LONG_NANOS);

    SyncPolicy(int concurrentSyncsMax) {
        this.concurrentSyncsMax = concurrentSyncsMax;
    }

    /** Any thread may call this method. */
    void record(long nanos) {
        averageNanos.updateAndGet(average -> average + (nanos - average) / SMOOTHING);
    }

    /** @param inputs how many the loop has had since the previous sync was requested */
    boolean syncsOnLoop(long inputs) {
        return inputs <= QUIET_INPUTS_MAX && averageNanos.get() < SHORT_NANOS;
    }

    int concurrentSyncs() {
        return averageNanos.get() > LONG_NANOS ? concurrentSyncsMax : 1;
    }
}
