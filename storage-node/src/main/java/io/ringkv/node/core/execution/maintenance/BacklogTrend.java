package io.ringkv.node.core.execution.maintenance;

import java.util.function.LongSupplier;

/**
 * Tells for how long a backlog has been growing. It compares the minimums of consecutive periods, because a healthy backlog
 * comes in bursts, and a large flush leaves one that shrinks for a long time.
 */
final class BacklogTrend {
    private static final long SAMPLE_NANOS = 1_000_000_000L;
    private static final int SAMPLES_PER_PERIOD = 30;

    private long nextSampleAt;
    private long latest;
    private int samples;
    private long minimum = Long.MAX_VALUE;
    private long previousMinimum;
    private long growingPeriods;

    void tick(long now, LongSupplier backlog) {
        if (now < nextSampleAt) {
            return;
        }
        nextSampleAt = now + SAMPLE_NANOS;
        latest = backlog.getAsLong();
        minimum = Math.min(minimum, latest);
        if (++samples == SAMPLES_PER_PERIOD) {
            growingPeriods = minimum > previousMinimum ? growingPeriods + 1 : 0;
            previousMinimum = minimum;
            minimum = Long.MAX_VALUE;
            samples = 0;
        }
    }

    /** Returns the backlog of the last second. Counting it for each request would visit every queued slot. */
    long latest() {
        return latest;
    }

    long growingSeconds() {
        return growingPeriods * SAMPLES_PER_PERIOD;
    }
}
