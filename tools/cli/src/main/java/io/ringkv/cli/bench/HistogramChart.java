package io.ringkv.cli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws the latency distribution as text: one line per bucket, with a bar for reads and one for writes. */
final class HistogramChart {
    private static final int BAR_CELLS = 20;
    private static final String LINE = "%12s  %7s  %-" + BAR_CELLS + "s  %7s  %s";

    private HistogramChart() {}

    static List<String> of(List<LatencyBucket> buckets) {
        long reads = buckets.stream().mapToLong(LatencyBucket::reads).sum();
        long writes = buckets.stream().mapToLong(LatencyBucket::writes).sum();
        double maxShare = buckets.stream()
                .mapToDouble(bucket ->
                        Math.max(share(bucket.reads(), reads), share(bucket.writes(), writes)))
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        if (maxShare > 0) {
            lines.add("");
            lines.add(
                    line("up to", "", reads == 0 ? "" : "reads", "", writes == 0 ? "" : "writes"));
        }
        for (LatencyBucket bucket : buckets) {
            double readShare = share(bucket.reads(), reads);
            double writeShare = share(bucket.writes(), writes);
            lines.add(line(
                    millis(bucket.micros()),
                    percent(readShare),
                    bar(readShare / maxShare),
                    percent(writeShare),
                    bar(writeShare / maxShare)));
        }
        return lines;
    }

    private static String line(Object... cells) {
        return String.format(Locale.ROOT, LINE, cells).stripTrailing();
    }

    private static double share(long count, long total) {
        return total == 0 ? 0 : count / (double) total;
    }

    private static String millis(long micros) {
        return micros < 1_000 ? micros / 1e3 + " ms" : micros / 1_000 + " ms";
    }

    /** Shows a tiny fraction as "&lt;0.1 %", to distinguish it from zero. */
    private static String percent(double share) {
        if (share == 0) {
            return "";
        }
        return share < 0.001 ? "<0.1 %" : String.format(Locale.ROOT, "%.1f %%", share * 100);
    }

    private static String bar(double part) {
        return "#".repeat((int) Math.round(part * BAR_CELLS));
    }
}
