package io.ringkv.runtime.stats;

import io.ringkv.protocol.Reply;

import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;

/**
 * The latency of key requests in one process, from reading a request to sending its reply: the count since startup, and
 * the distribution over the last ten to twenty seconds. For the event loop thread only.
 */
public final class Latencies {
    public static final String SECTION = "latency";

    private static final long WINDOW_NANOS = 10_000_000_000L;
    private static final long MICROS_MAX = TimeUnit.HOURS.toMicros(1);
    /** Two significant digits are enough, because an error of a few percent does not matter. */
    private static final int DIGITS = 2;

    private Histogram current = new Histogram(MICROS_MAX, DIGITS);
    private Histogram last = new Histogram(MICROS_MAX, DIGITS);
    private long windowEnds;
    private long count;

    void add(long now, long tookNanos, int requests) {
        rotate(now);
        current.recordValueWithCount(Math.min(MICROS_MAX, tookNanos / 1_000), requests);
        count += requests;
    }

    private void rotate(long now) {
        if (now - windowEnds >= 0) {
            Histogram before = last;
            last = current;
            current = before;
            current.reset();
            if (now - windowEnds >= WINDOW_NANOS) {
                last.reset();
            }
            windowEnds = now + WINDOW_NANOS;
        }
    }

    /** {@code INFO latency}: the last ten to twenty seconds, in microseconds. */
    public Reply reply(long now) {
        rotate(now);
        Histogram both = last.copy();
        both.add(current);
        return Reply.ok()
                .with("section", SECTION)
                .with("requests", count)
                .with("window", both.getTotalCount())
                .with("p50-us", both.getValueAtPercentile(50))
                .with("p99-us", both.getValueAtPercentile(99))
                .with("max-us", both.getMaxValue());
    }
}
