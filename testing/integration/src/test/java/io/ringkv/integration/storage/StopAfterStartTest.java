package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The only replica of all slots is repeatedly stopped right after it starts. */
@Tag("process")
class StopAfterStartTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int STARTS = 6;

    @Test
    void a_store_does_not_become_suspect_however_soon_its_node_is_stopped() throws IOException {
        try (RealCluster cluster = RealCluster.embedded(1)) {
            RealServer node = cluster.nodes().get(0);
            try (Wire wire = node.wire()) {
                assertThat(wire.call("PUT precious 1").isOk()).isTrue();
            }
            assertThat(node.stop(TIMEOUT)).isZero();
            for (int i = 0; i < STARTS; i++) {
                long ready = readyLines(node);
                node.start();
                Await.until("it listens", TIMEOUT, () -> readyLines(node) > ready);
                assertThat(node.stop(TIMEOUT)).isZero();
            }
            node.start();
            cluster.awaitHealthy();
            assertThat(node.logText()).doesNotContain("older copy", "may have lost");
            assertThat(cluster.status().items().toString()).doesNotContain("may be lost");
            Path identity = cluster.dir().resolve(node.name()).resolve("identity.properties");
            assertThat(Files.readString(identity)).contains("doubtful=false");
        }
    }

    private static long readyLines(RealServer node) {
        return node.logText().lines().filter(line -> line.startsWith("ready")).count();
    }
}
