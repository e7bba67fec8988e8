package io.ringkv.http.metrics;

import java.util.concurrent.CompletionStage;

/** A part of the process that has metrics. */
public interface MetricSource {
    /** Reads the current metrics. Metric names must be unique across sources. */
    CompletionStage<Metrics> read();
}
