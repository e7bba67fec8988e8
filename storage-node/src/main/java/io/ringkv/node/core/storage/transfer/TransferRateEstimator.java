package io.ringkv.node.core.storage.transfer;

import io.ringkv.protocol.actor.Actor;

/**
 * Estimates the slot transfer rate that this node's event loop can sustain besides serving clients. Late ticks (event
 * loop lag) mean that the thread or the machine is overloaded. The rate is then halved; while ticks are on time it
 * grows additively, as the congestion window of TCP does (Jacobson, Congestion Avoidance and Control, 1988). The
 * baseline lag is measured while no slots move, because client load alone also delays ticks.
 */
final class TransferRateEstimator {
    /** The minimum rate lets every move finish, whatever the load. */
    static final long BYTES_PER_SECOND_MIN = 2L << 20;

    static final long BYTES_PER_SECOND_MAX = 16L << 20;

    private static final long STEP = 1L << 20;
    private static final long SAMPLE_INTERVAL_NANOS = 500_000_000L;

    /**
     * Clients do not notice lag below the minimum. They notice any lag above the maximum, even if the baseline is that
     * high.
     */
    private static final long LAG_THRESHOLD_MIN_NANOS = 5_000_000L;

    private static final long LAG_THRESHOLD_MAX_NANOS = 30_000_000L;

    /** The weight of one sample in the baseline's moving average is 1 / this. */
    private static final int BASELINE_SAMPLES = 8;

    private long bytesPerSecond = BYTES_PER_SECOND_MIN;
    private long tickedAt = Long.MIN_VALUE;
    private long nextSampleAt;
    private long maxLag;
    private long baselineLag;
    private boolean transferred;

    void tick(long now) {
        if (tickedAt != Long.MIN_VALUE) {
            maxLag = Math.max(maxLag, now - tickedAt - Actor.TICK_PERIOD_NANOS);
        }
        tickedAt = now;
        if (now >= nextSampleAt) {
            bytesPerSecond = maxLag > lagThreshold()
                    ? Math.max(bytesPerSecond / 2, BYTES_PER_SECOND_MIN)
                    : Math.min(bytesPerSecond + STEP, BYTES_PER_SECOND_MAX);
            if (!transferred) {
                baselineLag += (maxLag - baselineLag) / BASELINE_SAMPLES;
            }
            transferred = false;
            maxLag = 0;
            nextSampleAt = now + SAMPLE_INTERVAL_NANOS;
        }
    }

    /**
     * Returns the lag above which the rate is halved. Twice the baseline lag made clients wait four times as long,
     * because a request passes through several threads, and all of them are delayed.
     */
    private long lagThreshold() {
        return Math.max(
                LAG_THRESHOLD_MIN_NANOS,
                Math.min(baselineLag + baselineLag / 4, LAG_THRESHOLD_MAX_NANOS));
    }

    /** Records that chunks were sent, so the current lag is not due to clients alone. */
    void recordTransfer() {
        transferred = true;
    }

    long bytesPerSecond() {
        return bytesPerSecond;
    }
}
