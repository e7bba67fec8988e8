package io.ringkv.cli.bench;

/**
 * Decides when the requests of one connection are due. In a closed loop that is whenever the connection is free. In an
 * open loop each request has a scheduled time, and its latency counts from then, even if it is sent late.
 */
final class Schedule {
    /** The number of due requests in a closed loop. */
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final double SECOND = 1e9;

    /** 0 in a closed loop. */
    private final double intervalNanos;

    private final long start;
    private long taken;

    private Schedule(double intervalNanos, long start) {
        this.intervalNanos = intervalNanos;
        this.start = start;
    }

    /** @param start when the first request is due */
    static Schedule closedLoop(long start) {
        return new Schedule(0, start);
    }

    /**
     * Returns the schedule of one of several connections, staggered so that all requests are evenly spaced. A
     * connection never takes over another's requests, since that would hide the latency of a slow or dead server.
     */
    static Schedule openLoop(int perSecond, int connections, int number, long start) {
        double intervalNanos = SECOND / perSecond;
        return new Schedule(intervalNanos * connections, start + (long) (intervalNanos * number));
    }

    /** Returns how many requests are due and not taken yet. */
    long due(long now) {
        if (intervalNanos == 0) {
            return UNLIMITED;
        }
        return now < next() ? 0 : (long) ((now - start) / intervalNanos) + 1 - taken;
    }

    /** Returns when the next request is due. */
    long next() {
        return start + (long) Math.ceil(taken * intervalNanos);
    }

    /** Takes the next request, and returns the time from which its latency counts. */
    long take(long now) {
        long due = intervalNanos == 0 ? now : next();
        taken++;
        return due;
    }
}
