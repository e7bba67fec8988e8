package io.ringkv.cli.bench;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

import java.util.ArrayList;
import java.util.List;

/**
 * One bucket of a latency histogram. The bounds are 1, 2 and 5 times the powers of ten.
 *
 * @param micros the inclusive upper bound
 */
record LatencyBucket(long micros, long reads, long writes) {
    /** Returns the buckets from the lowest latency to the highest; empty if nothing was recorded. */
    static List<LatencyBucket> of(LoadStats stats) {
        long longest = stats.micros().getMaxValue();
        List<LatencyBucket> buckets = new ArrayList<>();
        long from = -1;
        for (long to = 1; from < longest; to = nextBound(to)) {
            long reads = count(stats.micros(Operation.READ), from, to);
            long writes = count(stats.micros(Operation.WRITE), from, to);
            if (!buckets.isEmpty() || reads + writes > 0) {
                buckets.add(new LatencyBucket(to, reads, writes));
            }
            from = to;
        }
        return buckets;
    }

    private static long nextBound(long end) {
        boolean startsWithTwo = Long.toString(end).startsWith("2");
        return startsWithTwo ? end / 2 * 5 : end * 2;
    }

    private static long count(Histogram latencies, long above, long to) {
        long count = 0;
        for (HistogramIterationValue recorded : latencies.recordedValues()) {
            long micros = recorded.getValueIteratedTo();
            count += micros > above && micros <= to ? recorded.getCountAtValueIteratedTo() : 0;
        }
        return count;
    }
}
