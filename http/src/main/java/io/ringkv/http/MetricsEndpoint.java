package io.ringkv.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** {@code /metrics}: the metrics of this process, in the Prometheus or OpenMetrics text format. */
public final class MetricsEndpoint implements Endpoint {
    private static final int SECONDS_MAX = 5;

    private final List<MetricSource> sources;
    private final PrometheusRegistry jvm = new PrometheusRegistry();
    private final ExpositionFormats formats = ExpositionFormats.init();

    public MetricsEndpoint(List<MetricSource> sources) {
        this.sources = sources;
        JvmMetrics.builder().register(jvm);
    }

    @Override
    public boolean serves(String path) {
        return path.equals("/metrics");
    }

    @Override
    public CompletionStage<Answer> answer(Question question) {
        if (!question.method().equals("GET")) {
            return CompletableFuture.completedStage(Answer.onlyGet());
        }
        ExpositionFormatWriter writer =
                formats.findWriter(question.headers().get(HttpHeaderNames.ACCEPT));
        CompletableFuture<MetricSnapshots.Builder> all =
                CompletableFuture.completedFuture(MetricSnapshots.builder());
        for (MetricSource source : sources) {
            all = all.thenCombine(source.read(), (together, part) -> {
                part.snapshots().forEach(together::metricSnapshot);
                return together;
            });
        }
        return all.orTimeout(SECONDS_MAX, TimeUnit.SECONDS).thenApply(together -> {
            jvm.scrape().forEach(together::metricSnapshot);
            return write(writer, together.build());
        });
    }

    private static Answer write(ExpositionFormatWriter writer, MetricSnapshots metrics) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            writer.write(text, metrics);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Answer.of(200, writer.getContentType(), text.toByteArray());
    }
}
