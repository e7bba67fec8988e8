package io.ringkv.node.core.copy;

import io.ringkv.protocol.actor.Actor;

/**
 * Estimates the slot transfer rate that this node's event loop can sustain besides serving clients. Late ticks (event
 * loop lag) mean that the thread or the machine is overloaded. The rate is then halved; while ticks are on time it
 * grows additively, as the congestion window of TCP does (Jacobson, Congestion Avoidance and Control, 1988). The
 * baseline lag is measured while no slots move, because client load alone also delays ticks.
 */
final class Headroom {
    /** The minimum rate lets every move finish, whatever the load. */
    static final long BYTES_PER_SECOND_MIN = 2L << 20;

    static final long BYTES_PER_SECOND_MAX = 16L << 20;

    private static final long STEP = 1L << 20;
    private static final long LOOK_NANOS = 500_000_000L;

    /**
     * Clients do not notice lag below the minimum. They notice any lag above the maximum, even if the baseline is that
     * high.
     */
    private static final long LATE_NANOS_MIN = 5_000_000L;

    private static final long LATE_NANOS_MAX = 30_000_000L;

    /** The weight of one sample in the baseline's moving average is 1 / this. */
    private static final int USUAL_OF_LOOKS = 8;

    private long bytesPerSecond = BYTES_PER_SECOND_MIN;
    private long tickedAt = Long.MIN_VALUE;
    private long lookAt;
    private long latest;
    private long usual;
    private boolean used;

    void tick(long now) {
        if (tickedAt != Long.MIN_VALUE) {
            latest = Math.max(latest, now - tickedAt - Actor.TICK_PERIOD_NANOS);
        }
        tickedAt = now;
        if (now >= lookAt) {
            bytesPerSecond = latest > lateFrom()
                    ? Math.max(bytesPerSecond / 2, BYTES_PER_SECOND_MIN)
                    : Math.min(bytesPerSecond + STEP, BYTES_PER_SECOND_MAX);
            if (!used) {
                usual += (latest - usual) / USUAL_OF_LOOKS;
            }
            used = false;
            latest = 0;
            lookAt = now + LOOK_NANOS;
        }
    }

    /**
     * Returns the lag above which the rate is halved. Twice the baseline lag made clients wait four times as long,
     * because a request passes through several threads, and all of them are delayed.
     */
    private long lateFrom() {
        return Math.max(LATE_NANOS_MIN, Math.min(usual + usual / 4, LATE_NANOS_MAX));
    }

    /** Records that chunks were sent, so the current lag is not due to clients alone. */
    void noteUse() {
        used = true;
    }

    long bytesPerSecond() {
        return bytesPerSecond;
    }
}
