package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SimulatedMachines;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code cross-slot strict} while database 0 is a consistency group. */
@Tag("process")
@Tag("machine")
@Tag("full")
class StrictGroupTest {
    private static final Map<String, String> STRICT = Map.of("KV_CROSS_SLOT", "strict");
    private static final RealCluster.Machines SMALL_HEAP = new RealCluster.Machines() {
        @Override
        public List<String> launcher(String process) {
            return List.of("env", "KV_JAVA_OPTS=-Xmx256m");
        }
    };

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void clients_see_one_redis_through_kills_and_power_cuts(int nodes) throws IOException {
        SimulatedMachines power = new SimulatedMachines("coordinator");
        try (RealCluster cluster = RealCluster.start(
                nodes, new RealCluster.Options(STRICT, List.of(), List.of("--shards=2")), power)) {

            assertNoAnomaly(cluster, false, () -> {
                RealServer node = cluster.primaryOf("any");
                node.kill9();
                node.start();
            });
            assertNoAnomaly(cluster, true, () -> {
                power.cut(cluster.nodes());
                power.restore(cluster.nodes());
            });
        }
    }

    @Test
    void one_command_deletes_more_data_than_fits_into_the_heap() throws IOException {
        try (RealCluster cluster = RealCluster.start(
                        1, new RealCluster.Options(STRICT, List.of(), List.of()), SMALL_HEAP);
                RespWire client = new RespWire(cluster.nodes().get(0).port(), Tool.TIMEOUT)) {
            assertThat(client.call("CONFIG", "GET", "cross-slot")).contains("strict");
            List<String> delete = new ArrayList<>(List.of("DEL"));
            for (int i = 0; i < 3_000; i++) {
                assertThat(client.call("SET", "key" + i, "v".repeat(100_000))).startsWith("+OK");
                delete.add("key" + i);
            }
            assertThat(client.call(delete)).startsWith(":3000");
        }
    }

    @Test
    void clients_see_one_redis_while_the_disk_of_the_primary_is_replaced() throws IOException {
        try (RealCluster cluster = RealCluster.start(
                3, new RealCluster.Options(STRICT, List.of(), List.of()), SMALL_HEAP)) {
            assertNoAnomaly(cluster, false, () -> {
                RealServer node = cluster.primaryOf("any");
                node.kill9();
                Tool.delete(cluster.dir().resolve(node.name()));
                node.start();
                cluster.awaitHealthy();
            });
        }
    }

    @Test
    void clients_see_one_redis_and_no_error_while_a_new_node_replaces_the_primary()
            throws IOException {
        try (RealCluster cluster = RealCluster.start(
                3, new RealCluster.Options(STRICT, List.of(), List.of()), SMALL_HEAP)) {
            RealServer old = cluster.primaryOf("any");
            OneRedisLoad clients = new OneRedisLoad(cluster.others(old), false);
            try (clients) {
                clients.awaitMore();
                cluster.join();
                cluster.awaitHealthy();
                Tool.kv(cluster.dir(), cluster.coordinator().address(), "", "drain", old.name())
                        .assertSucceeded();
                Await.until(
                        "the move",
                        Duration.ofMinutes(5),
                        () -> cluster.isBalanced()
                                && cluster.assignments()
                                        .allMatch(each -> each.voter(old.name()) == null));
                old.kill9();
                clients.awaitMore();
            }
            assertThat(clients.anomalies()).isEmpty();
            assertThat(clients.errors()).isZero();
        }
    }

    @FunctionalInterface
    private interface Crash {
        void run() throws IOException;
    }

    private static void assertNoAnomaly(RealCluster cluster, boolean mayLoseWrites, Crash crash)
            throws IOException {
        OneRedisLoad clients = new OneRedisLoad(List.copyOf(cluster.nodes()), mayLoseWrites);
        try (clients) {
            for (int i = 0; i < 2; i++) {
                clients.awaitMore();
                crash.run();
            }
            clients.awaitMore();
        }
        assertThat(clients.anomalies()).isEmpty();
    }

    @Test
    void a_switch_between_relaxed_and_strict_causes_no_error(@TempDir Path dir) throws IOException {
        RealServer server = startWithShards(dir);
        try (RespWire operator = new RespWire(server.port());
                OneRedisLoad throughout = new OneRedisLoad(List.of(server), false)) {
            Await.until(
                    "an anomaly of relaxed",
                    Tool.TIMEOUT,
                    () -> !throughout.anomalies().isEmpty());
            assertThat(operator.call("CONFIG", "SET", "cross-slot", "strict")).startsWith("+OK");
            OneRedisLoad strict = new OneRedisLoad(List.of(server), false);
            try (strict) {
                strict.awaitMore();
                Tool.kv(dir, server.address(), "", "rebalance", "start", "--colocate=on")
                        .assertSucceeded();
                Await.until(
                        "colocation",
                        Duration.ofMinutes(5),
                        () -> server.logText().contains("colocated on s1"));
                strict.awaitMore();
            }
            assertThat(strict.anomalies()).isEmpty();
            Tool.kv(dir, server.address(), "", "config", "set", "cross-slot", "relaxed")
                    .assertSucceeded();
            assertThat(operator.call("CONFIG", "GET", "cross-slot")).contains("relaxed");
            throughout.awaitMore();
            assertThat(throughout.errors() + strict.errors()).isZero();
        } finally {
            RealServer.abort(List.of(server));
        }
    }

    private static RealServer startWithShards(Path dir) {
        int port = Tool.freePort();
        List<String> command = List.of(
                Tool.KV,
                "server",
                "--shards=3",
                "--cross-slot=relaxed",
                "--port=" + port,
                "--coordinator-port=" + Tool.freePort(),
                "--log-port=" + Tool.freePort(),
                "--data-dir=" + dir.resolve("data"));
        RealServer server = new RealServer("s1", port, dir, command);
        server.start();
        Await.until(
                "a healthy server",
                Tool.TIMEOUT,
                () -> "HEALTHY".equals(RealCluster.status(server).field("health")));
        return server;
    }
}
