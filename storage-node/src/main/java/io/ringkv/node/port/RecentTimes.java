package io.ringkv.node.port;

import java.util.Arrays;

/**
 * Keeps the recent durations of an operation. Any threads may add and read. Reads are rare, so they do
 * the sorting and adding stays cheap.
 */
public final class RecentTimes {
    /** Enough for a 99th percentile. */
    public static final int WINDOW_SIZE = 1024;

    private final long[] micros = new long[WINDOW_SIZE];
    private long count;
    private Percentiles last = Percentiles.NONE;

    public synchronized void record(long nanos) {
        micros[(int) (count % WINDOW_SIZE)] = nanos / 1_000;
        count++;
    }

    public synchronized Percentiles percentiles() {
        int recent = (int) Math.min(count, WINDOW_SIZE);
        if (count == last.count()) {
            return last;
        }
        long[] sorted = Arrays.copyOf(micros, recent);
        Arrays.sort(sorted);
        last = new Percentiles(
                count, percentile(sorted, 50), percentile(sorted, 99), sorted[recent - 1]);
        return last;
    }

    /**
     * Returns the nearest-rank percentile: the smallest duration that this percentage of the samples does not exceed.
     */
    private static long percentile(long[] sorted, int percent) {
        return sorted[(sorted.length * percent + 99) / 100 - 1];
    }
}
