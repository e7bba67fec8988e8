package io.ringkv.cli.bench;

import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;

import org.HdrHistogram.Histogram;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the report of a run: read and write latencies, errors, and in JSON also the settings. */
final class BenchReport {
    private static final List<String> COLUMNS = List.of(
            "operation",
            "requests",
            "requests/s",
            "p50-ms",
            "p90-ms",
            "p99-ms",
            "p99.9-ms",
            "max-ms");

    private BenchReport() {}

    /** @param settings included only in JSON output */
    static Report of(
            LoadStats stats,
            LoadGenerator.Run run,
            Map<String, Object> settings,
            OutputFormat format) {
        List<LatencyBucket> buckets = LatencyBucket.of(stats);
        Report report = new Report("operations", COLUMNS)
                .field("requests/s", perSecond(stats.micros(), run))
                .field("seconds", decimal(run.seconds(), 1))
                .field("errors", sum(stats.errors()));
        if (format == OutputFormat.json) {
            report.field("errors-by-code", stats.errors())
                    .field("client-busy", decimal(run.busy(), 2))
                    .field("settings", settings)
                    .field(
                            "latencies",
                            buckets.stream().map(BenchReport::document).toList());
        }
        for (Operation operation : Operation.values()) {
            Histogram micros = stats.micros(operation);
            if (micros.getTotalCount() > 0) {
                report.row(
                        operation,
                        micros.getTotalCount(),
                        perSecond(micros, run),
                        millis(micros.getValueAtPercentile(50)),
                        millis(micros.getValueAtPercentile(90)),
                        millis(micros.getValueAtPercentile(99)),
                        millis(micros.getValueAtPercentile(99.9)),
                        millis(micros.getMaxValue()));
            }
        }
        if (!stats.errors().isEmpty()) {
            report.footer("errors: " + text(stats.errors()));
        }
        HistogramChart.of(buckets).forEach(report::footer);
        return report;
    }

    /** Returns the number of each error, such as {@code OVERLOADED 12, CONNECTION_LOST 3}. */
    static String text(Map<String, Long> errors) {
        return errors.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }

    static long sum(Map<String, Long> errors) {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Map<String, Object> document(LatencyBucket bucket) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("up-to-ms", millis(bucket.micros()));
        document.put("reads", bucket.reads());
        document.put("writes", bucket.writes());
        return document;
    }

    private static long perSecond(Histogram micros, LoadGenerator.Run run) {
        return Math.round(micros.getTotalCount() / run.seconds());
    }

    private static BigDecimal millis(long micros) {
        return BigDecimal.valueOf(micros, 3);
    }

    private static BigDecimal decimal(double number, int digits) {
        return BigDecimal.valueOf(number).setScale(digits, RoundingMode.HALF_UP);
    }
}
