package io.ringkv.http.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The metrics of one scrape. All names get the prefix {@code ringkv_}. */
public final class Metrics {
    private static final String PREFIX = "ringkv_";
    private static final double MICROS_PER_SECOND = 1e6;

    private final List<MetricSnapshot> all = new ArrayList<>();

    /** The values of one metric, by their labels. */
    public static final class Points {
        private final Map<Labels, Double> values = new LinkedHashMap<>();

        /** @param labels alternating names and values */
        public Points with(Number value, String... labels) {
            values.put(Labels.of(labels), value.doubleValue());
            return this;
        }
    }

    /** Adds a gauge. */
    public Metrics gauge(String name, String help, Number value) {
        return gauge(name, help, new Points().with(value));
    }

    public Metrics gauge(String name, String help, Points points) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(PREFIX + name).help(help);
        points.values.forEach((labels, value) -> gauge.dataPoint(
                GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
        all.add(gauge.build());
        return this;
    }

    /** Adds a counter. */
    public Metrics counter(String name, String help, Number value) {
        return counter(name, help, new Points().with(value));
    }

    public Metrics counter(String name, String help, Points points) {
        CounterSnapshot.Builder counter =
                CounterSnapshot.builder().name(PREFIX + name).help(help);
        points.values.forEach((labels, value) -> counter.dataPoint(
                CounterDataPointSnapshot.builder().labels(labels).value(value).build()));
        all.add(counter.build());
        return this;
    }

    /**
     * Adds a summary: the total count of an operation, and the quantiles of its recent durations.
     *
     * @param p50Micros the median, in microseconds
     */
    public Metrics summary(String name, String help, long count, long p50Micros, long p99Micros) {
        all.add(SummarySnapshot.builder()
                .name(PREFIX + name)
                .help(help)
                .dataPoint(SummaryDataPointSnapshot.builder()
                        .count(count)
                        .quantiles(Quantiles.of(
                                new Quantile(0.5, p50Micros / MICROS_PER_SECOND),
                                new Quantile(0.99, p99Micros / MICROS_PER_SECOND)))
                        .build())
                .build());
        return this;
    }

    /** Duration histograms for several label sets, all with the same buckets. */
    public static final class Durations {
        private final double[] bounds;
        private final List<HistogramDataPointSnapshot> points = new ArrayList<>();

        /** @param boundsMicros the upper bounds of all buckets but the last one, in microseconds */
        public Durations(List<Long> boundsMicros) {
            bounds = new double[boundsMicros.size() + 1];
            for (int i = 0; i < boundsMicros.size(); i++) {
                bounds[i] = boundsMicros.get(i) / MICROS_PER_SECOND;
            }
            bounds[boundsMicros.size()] = Double.POSITIVE_INFINITY;
        }

        /** @param labels alternating names and values */
        public Durations with(long[] buckets, double sumSeconds, String... labels) {
            points.add(HistogramDataPointSnapshot.builder()
                    .labels(Labels.of(labels))
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, buckets))
                    .sum(sumSeconds)
                    .build());
            return this;
        }
    }

    public Metrics durations(String name, String help, Durations durations) {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(PREFIX + name).help(help);
        durations.points.forEach(histogram::dataPoint);
        all.add(histogram.build());
        return this;
    }

    public List<MetricSnapshot> snapshots() {
        return all;
    }
}
