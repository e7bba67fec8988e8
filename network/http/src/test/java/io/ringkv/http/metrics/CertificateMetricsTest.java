package io.ringkv.http.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.runtime.tls.TestCertificate;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

class CertificateMetricsTest {
    @TempDir
    private Path dir;

    private static List<Double> read(@Nullable Tls options) throws IOException {
        try (ServerTls tls = ServerTls.open(options, "")) {
            Metrics metrics =
                    new CertificateMetrics(tls).read().toCompletableFuture().join();
            return metrics.snapshots().stream()
                    .filter(one -> one.getMetadata()
                            .getName()
                            .equals("ringkv_certificate_expiry_timestamp_seconds"))
                    .map(one -> ((GaugeSnapshot) one).getDataPoints().get(0).getValue())
                    .toList();
        }
    }

    @Test
    void the_certificate_expiry_is_a_metric_if_there_is_a_certificate() throws Exception {
        TestCertificate made = TestCertificate.make();
        Tls options = new Tls(
                made.writeCertificate(dir.resolve("cert.pem")),
                made.writeKey(dir.resolve("key.pem")),
                false,
                null);
        double tomorrow = Instant.now().plusSeconds(86_400).getEpochSecond();
        assertThat(read(options))
                .singleElement()
                .satisfies(end -> assertThat(end).isBetween(tomorrow - 600, tomorrow + 1));
        assertThat(read(null)).isEmpty();
    }
}
