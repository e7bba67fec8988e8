package io.ringkv.node.port;

/**
 * The recent durations of an operation, in microseconds.
 *
 * @param count operations since the process started
 * @param p50Micros the median of the recent operations
 * @param p99Micros their 99th percentile
 * @param maxMicros the longest recent operation
 */
public record Percentiles(long count, long p50Micros, long p99Micros, long maxMicros) {
    /** For an operation that has not happened or is not measured. */
    public static final Percentiles NONE = new Percentiles(0, 0, 0, 0);
}
