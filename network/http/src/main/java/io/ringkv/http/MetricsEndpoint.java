package io.ringkv.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.ringkv.http.metrics.MetricSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** {@code /metrics}: the metrics of this process, in the Prometheus or OpenMetrics text format. */
public final class MetricsEndpoint implements Endpoint {
    private static final int TIMEOUT_SECONDS = 5;

    private final List<MetricSource> sources;
    private final ExpositionFormats formats = ExpositionFormats.init();

    public MetricsEndpoint(List<MetricSource> sources) {
        this.sources = sources;
    }

    @Override
    public boolean serves(String path) {
        return path.equals("/metrics");
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("GET")) {
            return CompletableFuture.completedStage(HttpReply.methodNotAllowed());
        }
        // The library would choose protobuf if it is offered, although that writer is not shipped.
        ExpositionFormatWriter openMetrics = formats.getOpenMetricsTextFormatWriter();
        ExpositionFormatWriter writer =
                openMetrics.accepts(httpRequest.headers().get(HttpHeaderNames.ACCEPT))
                        ? openMetrics
                        : formats.getPrometheusTextFormatWriter();
        MetricSnapshots jvm = Jvm.REGISTRY.scrape();
        CompletableFuture<MetricSnapshots.Builder> all =
                CompletableFuture.completedFuture(MetricSnapshots.builder());
        for (MetricSource source : sources) {
            all = all.thenCombine(source.read(), (merged, part) -> {
                part.snapshots().forEach(merged::metricSnapshot);
                return merged;
            });
        }
        return all.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).thenApply(merged -> {
            jvm.forEach(merged::metricSnapshot);
            return write(writer, merged.build());
        });
    }

    private static HttpReply write(ExpositionFormatWriter writer, MetricSnapshots metrics) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            writer.write(text, metrics);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HttpReply.of(200, writer.getContentType(), text.toByteArray());
    }

    /** A lazy holder, because the management beans would slow every start. */
    private static final class Jvm {
        static final PrometheusRegistry REGISTRY = new PrometheusRegistry();

        static {
            JvmMetrics.builder().register(REGISTRY);
        }
    }
}
