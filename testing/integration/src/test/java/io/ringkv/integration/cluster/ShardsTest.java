package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespTable;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Writers;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three nodes with two shards each. From outside, each of them is one node. */
@Tag("process")
class ShardsTest {
    private static final int KEYS = 200;

    private static RealCluster cluster;
    private static RealServer node;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(
                3, new RealCluster.Options(Map.of("KV_SHARDS", "2"), List.of(), List.of()), "n1");
        node = cluster.nodes().get(0);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void deleteAllKeys() {
        cluster.restore();
        kv("delete-all", "--yes").assertSucceeded();
    }

    private static Tool.Result kv(String... words) {
        List<String> all = new ArrayList<>(List.of("--server=" + node.address()));
        all.addAll(List.of(words));
        return Tool.kv(cluster.dir(), "", all);
    }

    private static void writeKeys(String value) throws IOException {
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            for (int i = 0; i < KEYS; i++) {
                List<String> set = List.of("SET", "key" + i, value);
                assertThat(wire.call(set)).isEqualTo("+OK\r\n");
            }
        }
    }

    /** Two consecutive connections belong to different shards, unless another client connects between them. */
    private static List<RespWire> connect(int port) throws IOException {
        List<RespWire> wires = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            wires.add(new RespWire(port, Tool.TIMEOUT));
        }
        return wires;
    }

    private static void close(List<RespWire> wires) throws IOException {
        for (RespWire wire : wires) {
            wire.close();
        }
    }

    @Test
    void noWriteIsLostWhenAProcessIsKilledWhileItsShardsChange() throws IOException {
        Path shards = cluster.dir().resolve("n1/shards");
        try (Writers writers = new Writers(cluster.nodes(), 2, KEYS)) {
            writers.awaitMore(KEYS, Tool.TIMEOUT);
            node.kill9();
            node.start("--shards=3");
            Await.until("slots move to the new shard", Tool.TIMEOUT, () -> !cluster.isBalanced());
            writers.awaitMore(KEYS, Tool.TIMEOUT);
            assertThat(shards.resolve("2")).isDirectory();

            node.kill9();
            node.start();
            writers.awaitMore(KEYS, Tool.TIMEOUT);
            writers.close();
            Await.until(
                    "the third shard is retired",
                    Tool.TIMEOUT.multipliedBy(3),
                    () -> !Files.exists(shards.resolve("2")));
            cluster.awaitHealthy();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
        assertThat(shards.resolve("1")).isDirectory();
    }

    @Test
    void redisCommandsGetTheSameRepliesThroughAnyShard() throws IOException {
        RespTable.check(node.port(), "commands|collections", 2);
    }

    @Test
    void countersAndClientsAreThoseOfTheWholeNode() throws IOException {
        writeKeys("v");
        Await.until("the node has every key", Tool.TIMEOUT, () -> node.counter("keys") == KEYS);
        Await.until(
                "the metrics count all slots",
                Tool.TIMEOUT,
                () -> Http.send(node, "GET", "/metrics", "")
                                .body()
                                .lines()
                                .filter(line -> line.startsWith("ringkv_slots{"))
                                .mapToDouble(line ->
                                        Double.parseDouble(line.substring(line.indexOf(' '))))
                                .sum()
                        == Slots.ALL);
        List<RespWire> wires = connect(node.port() + 10_000);
        for (RespWire wire : wires) {
            wire.call("CLIENT", "SETNAME", "mine");
        }
        for (RespWire wire : wires) {
            Await.until(
                    "all clients are listed",
                    Tool.TIMEOUT,
                    () -> wire.call("CLIENT", "LIST").split("name=mine", -1).length
                            == wires.size() + 1);
            assertThat(wire.call("INFO", "clients"))
                    .containsPattern("connected_clients:([4-9]|[1-9][0-9])");
            assertThat(wire.call("CLUSTER", "NODES"))
                    .containsOnlyOnce("myself")
                    .containsOnlyOnce(":" + (node.port() + 10_000) + "@");
        }
        close(wires);
    }

    @Test
    void invalidationsAreRedirectedToAClientOfAnyShard() throws IOException {

        List<RespWire> wires = connect(node.port());
        RespWire receiver = wires.get(0);
        String id = receiver.call("CLIENT", "ID").substring(1).strip();
        assertThat(receiver.call("SUBSCRIBE", "__redis__:invalidate")).startsWith("*3");
        for (RespWire reader : wires.subList(1, wires.size())) {
            String key = "cached" + wires.indexOf(reader);
            assertThat(reader.call("CLIENT", "TRACKING", "ON", "REDIRECT", id))
                    .isEqualTo("+OK\r\n");
            assertThat(reader.call("GET", key)).isEqualTo("$-1\r\n");
            assertThat(reader.call("SET", key, "v")).isEqualTo("+OK\r\n");
            assertThat(receiver.readReply()).contains(key);
        }
        receiver.close();
        for (RespWire reader : wires.subList(1, wires.size())) {
            assertThat(reader.readToEnd()).isEmpty();
        }
        close(wires);
    }

    @Test
    void theReleasedKvListsTheNodesAndBacksUpAllShards() throws IOException {
        // Each shard has several pages.
        writeKeys("v".repeat(50_000));
        String released =
                Release.V0_5_0.install(cluster.dir().resolve("released")).toString();
        String server = "--server=" + node.address();

        Tool.Result nodes = Tool.run(cluster.dir(), "", released, server, "nodes", "--output=raw")
                .assertSucceeded();
        assertThat(nodes.out().lines()).hasSize(3);
        Tool.Result backup = Tool.run(
                        cluster.dir(), "", released, server, "backup", "create", "backups")
                .assertSucceeded();
        assertThat(backup.err()).contains("saved " + KEYS + " keys");
    }
}
