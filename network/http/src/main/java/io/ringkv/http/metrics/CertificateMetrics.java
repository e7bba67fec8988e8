package io.ringkv.http.metrics;

import io.ringkv.runtime.tls.ServerTls;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reports when the client-facing certificate expires, if the process has one. */
public final class CertificateMetrics implements MetricSource {
    private final ServerTls tls;

    public CertificateMetrics(ServerTls tls) {
        this.tls = tls;
    }

    @Override
    public CompletionStage<Metrics> read() {
        Metrics metrics = new Metrics();
        Instant expiry = tls.certificateExpiry();
        return CompletableFuture.completedStage(
                expiry == null
                        ? metrics
                        : metrics.gauge(
                                "certificate_expiry_timestamp_seconds",
                                "The Unix time at which the certificate for clients expires.",
                                expiry.getEpochSecond()));
    }
}
