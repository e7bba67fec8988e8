package io.ringkv.cli.bench;

import org.HdrHistogram.Histogram;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The statistics of a measurement interval: latency histograms of completed requests, and error counts by code. */
public final class LoadStats {
    private static final long MICROS_MAX = TimeUnit.HOURS.toMicros(1);
    private static final int DIGITS = 3;

    private final Histogram reads = new Histogram(MICROS_MAX, DIGITS);
    private final Histogram writes = new Histogram(MICROS_MAX, DIGITS);
    private final Map<String, Long> errors = new TreeMap<>();

    void recordLatency(Operation operation, long tookNanos) {
        micros(operation)
                .recordValue(Math.min(MICROS_MAX, TimeUnit.NANOSECONDS.toMicros(tookNanos)));
    }

    void failed(String code, long count) {
        if (count > 0) {
            errors.merge(code, count, Long::sum);
        }
    }

    void add(LoadStats more) {
        reads.add(more.reads);
        writes.add(more.writes);
        more.errors.forEach((code, count) -> errors.merge(code, count, Long::sum));
    }

    /** Returns the latencies of one kind of request in microseconds. */
    Histogram micros(Operation operation) {
        return operation == Operation.READ ? reads : writes;
    }

    /** Returns the latencies of all requests in microseconds. */
    public Histogram micros() {
        Histogram all = reads.copy();
        all.add(writes);
        return all;
    }

    /** Returns the count of each error code. */
    public Map<String, Long> errors() {
        return errors;
    }
}
