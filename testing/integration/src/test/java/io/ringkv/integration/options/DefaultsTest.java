package io.ringkv.integration.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.RingKvClient;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Every way to start a cluster is durable and strict. Only the placement differs. */
@Tag("process")
class DefaultsTest {
    private static final int PIPELINE_DEPTH = 16;

    @ParameterizedTest
    @CsvSource({"--replicas=1, yes", "--maxclients=100, yes", "--shards=2, no"})
    void kv_server(String option, String isColocated, @TempDir Path dir) throws IOException {
        int port = Tool.freePort();
        int coordinatorPort = Tool.freePort();
        int redisPort = Tool.freePort();
        RealServer server = new RealServer(
                        "s1",
                        port,
                        dir,
                        new ArrayList<>(List.of(
                                Tool.KV,
                                "server",
                                option,
                                "--data-dir=" + dir.resolve("s1"),
                                "--host=127.0.0.1",
                                "--port=" + port,
                                "--coordinator-port=" + coordinatorPort,
                                "--log-port=" + Tool.freePort(),
                                "--redis-port=" + redisPort)))
                .embedded(true);
        server.start();
        try {
            Await.until(
                    "the server is healthy",
                    Tool.TIMEOUT,
                    () -> "HEALTHY".equals(RealCluster.status(server).field("health")));
            try (Wire coordinator = Wire.open(coordinatorPort);
                    RespWire redis = new RespWire(redisPort)) {
                assertThat(coordinator.call("REBALANCE STATUS").field("colocated"))
                        .isEqualTo(isColocated);
                assertIsDurableAndStrict(redis);
                assertThat(redis.call("CLUSTER", "SLOTS")).contains("cluster support disabled");
            }
        } finally {
            RealServer.abort(List.of(server));
        }
    }

    @Test
    @Tag("full")
    void pipelines_of_the_java_library_leave_database_0_spread() throws IOException {
        try (RealCluster cluster = RealCluster.embedded(3);
                RingKvClient client = RingKvClient.connect(cluster.coordinator().address())) {
            // Ordered pipelines colocate it in less than half of this time.
            boolean hasColocated = Await.holdsWithin(Duration.ofSeconds(25), () -> {
                IntStream.range(0, 100 * PIPELINE_DEPTH)
                        .mapToObj(i -> client.put(
                                ("key" + i).getBytes(StandardCharsets.US_ASCII), new byte[1]))
                        .toList()
                        .forEach(CompletableFuture::join);
                return cluster.status().toString().contains("is colocated");
            });

            assertThat(hasColocated).isFalse();
            assertThat(client.count().join()).isEqualTo(100L * PIPELINE_DEPTH);
        }
    }

    private static void assertIsDurableAndStrict(RespWire wire) throws IOException {
        assertThat(wire.call("CONFIG", "GET", "appendfsync")).contains("always");
        assertThat(wire.call("CONFIG", "GET", "cross-slot")).contains("strict");
    }

    @Test
    void a_coordinator_starts_spread_stays_strict_after_a_reset_and_colocates_for_pipelines()
            throws IOException {
        try (RealCluster cluster = RealCluster.embedded(3);
                RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            assertIsDurableAndStrict(wire);
            assertThat(cluster.keysOf(cluster.nodes().get(1), 1)).hasSize(1);
            assertThat(cluster.keysOf(cluster.nodes().get(2), 1)).hasSize(1);

            for (String change :
                    List.of("config set cross-slot relaxed", "config reset cross-slot")) {
                Tool.kv(cluster.dir(), cluster.coordinator().address(), "", change.split(" "))
                        .assertSucceeded();
            }
            assertIsDurableAndStrict(wire);

            String pipeline = IntStream.range(0, PIPELINE_DEPTH)
                    .mapToObj(i -> RespWire.command(List.of("SET", "key" + i, "v")))
                    .collect(Collectors.joining());
            Await.until("database 0 is colocated", Tool.TIMEOUT, () -> {
                wire.send(pipeline);
                for (int i = 0; i < PIPELINE_DEPTH; i++) {
                    assertThat(wire.readReply()).isEqualTo("+OK\r\n");
                }
                return cluster.status().toString().contains("database 0 is colocated");
            });
        }
    }
}
