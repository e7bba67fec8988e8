package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Redis Cluster clients keep working while their seed node is killed, and while another node is drained and stopped. No
 * acknowledged write is lost.
 */
@Tag("process")
@Tag("machine")
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RedisClusterTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static RealCluster cluster;
    private static RealServer first;
    private static RealServer second;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(4, "n1");
        first = cluster.nodes().get(0);
        second = cluster.nodes().get(1);
        cluster.restore();
        Await.until("every node lists all nodes in CLUSTER NODES", TIMEOUT, () -> {
            for (RealServer node : cluster.nodes()) {
                if (topology(node).lines().count() != 4) {
                    return false;
                }
            }
            return true;
        });
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static String topology(RealServer node) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            String answer = wire.call("CLUSTER", "NODES");
            return answer.substring(answer.indexOf('\n') + 1).strip();
        }
    }

    /** Returns the port of a node for clients in cluster mode. */
    private static int clusterPort(RealServer node) throws IOException {
        String own = topology(node)
                .lines()
                .filter(line -> line.contains("myself"))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(own.substring(own.indexOf(':') + 1, own.indexOf('@')));
    }

    /** Runs last, because it leaves a node stopped. */
    @Test
    @Order(Integer.MAX_VALUE)
    void clientsContinueWhileOneNodeIsKilledAndAnotherIsDrained() throws Exception {
        int port = clusterPort(first);
        try (ClusterRounds clients = new ClusterRounds(cluster.faults());
                ScriptRounds python = new ScriptRounds(
                        cluster.dir(), ScriptRounds.python("cluster_rounds.py"), List.of(port))) {
            clients.jedis(port);
            clients.jedis(first.port());
            clients.lettuce(port);
            clients.lettuce(first.port());
            clients.commandLine(cluster.dir(), clusterPort(second));
            clients.commandLine(cluster.dir(), second.port());
            awaitMore(clients, python);
            python.expectErrors();
            first.kill9();
            awaitMore(clients, python);
            first.embedded(true).start();
            cluster.awaitHealthy();
            awaitMore(clients, python);
            RealServer leaving = cluster.nodes().get(3);
            Tool.Result drained = Tool.kv(
                    cluster.dir(), "127.0.0.1:" + second.port(), "", "drain", leaving.name());
            assertThat(drained.exitCode()).as("%s", drained).isZero();
            awaitMore(clients, python);
            leaving.stop(TIMEOUT);
            awaitMore(clients, python);
            python.finish();
            clients.check(second.port());
        }
    }

    private static void awaitMore(ClusterRounds clients, ScriptRounds python) throws IOException {
        clients.awaitMore();
        python.awaitMore(10);
    }

    @Test
    void aNodeRedirectsToThePrimaryAndServesReadsFromItsReplicaAfterReadonly() throws Exception {
        String key = cluster.keysOf(second, 1).get(0);
        RealServer replica = replicaOf(key);
        try (RespWire wire = new RespWire(clusterPort(second))) {
            assertThat(wire.call("SET", key, "1")).isEqualTo("+OK\r\n");
        }
        try (RespWire wire = new RespWire(clusterPort(replica))) {
            String slot = wire.call("CLUSTER", "KEYSLOT", key).strip().substring(1);
            String moved = "-MOVED " + slot + " 127.0.0.1:" + clusterPort(second) + "\r\n";
            assertThat(wire.call("GET", key)).isEqualTo(moved);
            assertThat(wire.call("READONLY")).isEqualTo("+OK\r\n");
            Await.until(
                    "the replica has the value",
                    TIMEOUT,
                    () -> wire.call("GET", key).equals("$1\r\n1\r\n"));
            assertThat(wire.call("SET", key, "2")).isEqualTo(moved);
            assertThat(wire.call("READWRITE")).isEqualTo("+OK\r\n");
            assertThat(wire.call("GET", key)).isEqualTo(moved);
        }
    }

    private static RealServer replicaOf(String key) throws IOException {
        try (Wire wire = second.wire()) {
            String name = wire.call("GET_NODES_FOR_KEY " + key).items().get(1).word(1);
            return cluster.nodes().stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void redisBenchmarkMeasuresEveryNode() throws IOException {
        for (int port : List.of(clusterPort(second), second.port())) {
            benchmark(port);
        }
    }

    private static void benchmark(int port) throws IOException {
        Tool.Result result = Tool.run(
                cluster.dir(),
                "",
                "timeout",
                "50",
                "redis-benchmark",
                "--cluster",
                "-p",
                Integer.toString(port),
                "-q",
                "-n",
                "500",
                "-c",
                "6",
                "-t",
                "set,get,incr,mset");

        assertThat(result.exitCode()).as("%s", result).isZero();
        assertThat(result.out())
                .contains(" master nodes", "SET: ", "GET: ", "INCR: ")
                .doesNotContain("rror");
    }
}
