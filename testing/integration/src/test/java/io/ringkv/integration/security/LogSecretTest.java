package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Three coordinators with a cluster secret: only they can access the metadata log, which continues when one of them is
 * lost.
 */
@Tag("process")
@Tag("full")
class LogSecretTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    @TempDir
    private Path files;

    @Test
    void onlyCoordinatorsWithTheRightSecretTakePart() throws IOException {
        Path secret = Files.writeString(files.resolve("secret"), "open-sesame\n");
        RealCluster.Options options =
                new RealCluster.Options(Map.of(), List.of("--secret-file=" + secret), List.of());
        try (RealCluster cluster =
                RealCluster.start(3, 3, options, RealCluster.embeddedExcept("c1"))) {
            RealServer first = cluster.coordinators().get(0);
            first.kill9();
            RealServer second = cluster.coordinators().get(1);
            Await.until(
                    "the other coordinators commit a change",
                    TIMEOUT,
                    () -> setReplicas(second).isOk());

            Files.writeString(secret, "guess\n");
            first.start();
            first.awaitExit(TIMEOUT);
            assertThat(first.logText()).contains("refuses c1");
            Files.writeString(secret, "open-sesame\n");

            first.start();
            cluster.awaitHealthy();
            assertThat(acceptsPlaintext(cluster, first)).isFalse();
        }
    }

    private static Reply setReplicas(RealServer coordinator) throws IOException {
        try (Wire wire = coordinator.wire()) {
            return wire.call("SET_REPLICAS 2");
        }
    }

    /** Whether the log port responds to the start of an unencrypted gRPC connection. */
    private static boolean acceptsPlaintext(RealCluster cluster, RealServer coordinator)
            throws IOException {
        int logPort = cluster.logPortOf(coordinator);
        try (Wire wire = Wire.open(logPort, Duration.ofSeconds(30))) {
            return !wire.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").readToEnd().isEmpty();
        }
    }
}
