package io.ringkv.client.bench;

/**
 * Decides when the requests of one connection are due. In a closed loop that is whenever the connection is free. In an
 * open loop each request has a scheduled time, and its latency counts from then, even if it is sent late.
 */
final class Schedule {
    /** The number of due requests in a closed loop. */
    static final long ENDLESS = Long.MAX_VALUE;

    private static final double SECOND = 1e9;

    /** 0 in a closed loop. */
    private final double nanosBetween;

    private final long began;
    private long taken;

    private Schedule(double nanosBetween, long began) {
        this.nanosBetween = nanosBetween;
        this.began = began;
    }

    /** @param began when the first request is due */
    static Schedule closedLoop(long began) {
        return new Schedule(0, began);
    }

    /**
     * Returns the schedule of one of several connections, staggered so that all requests are evenly spaced. A
     * connection never takes over another's requests, since that would hide the latency of a slow or dead server.
     */
    static Schedule openLoop(int perSecond, int connections, int number, long began) {
        double nanosBetween = SECOND / perSecond;
        return new Schedule(nanosBetween * connections, began + (long) (nanosBetween * number));
    }

    /** Returns how many requests are due and not taken yet. */
    long due(long now) {
        if (nanosBetween == 0) {
            return ENDLESS;
        }
        return now < next() ? 0 : (long) ((now - began) / nanosBetween) + 1 - taken;
    }

    /** Returns when the next request is due. */
    long next() {
        return began + (long) Math.ceil(taken * nanosBetween);
    }

    /** Takes the next request, and returns the time from which its latency counts. */
    long take(long now) {
        long due = nanosBetween == 0 ? now : next();
        taken++;
        return due;
    }
}
