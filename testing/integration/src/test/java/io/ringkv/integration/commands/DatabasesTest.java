package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.Batch;
import io.ringkv.client.RingKvClient;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Databases 1–15: each supports atomic operations on any of its keys, and keeps its keys when its primary dies. */
@Tag("process")
@Tag("full")
class DatabasesTest extends SharedClusterTestBase {
    private static final int KEYS = 200;

    @TempDir
    Path dir;

    private static RespWire database(RealServer server, int number) throws IOException {
        RespWire wire = new RespWire(server.port());
        assertThat(wire.call("SELECT", Integer.toString(number))).isEqualTo("+OK\r\n");
        return wire;
    }

    private static List<String> pairs(String command, String value) {
        List<String> words = new ArrayList<>(List.of(command));
        for (int i = 0; i < KEYS; i++) {
            words.add("key" + i);
            words.add(value);
        }
        return words;
    }

    private static RealServer primary(int database) throws IOException {
        try (Wire wire = node.wire()) {
            String id = wire.call("GET_NODES_FOR_KEY --db=" + database + " any")
                    .items()
                    .get(0)
                    .word(1);
            return cluster.nodes().stream()
                    .filter(one -> one.name().equals(id))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aDatabaseIsIsolatedAndKeepsItsKeysWhenItsPrimaryDies() throws Exception {
        RealServer first = primary(3);
        List<RealServer> others = cluster.others(first);
        try (RespWire zero = new RespWire(others.get(0).port());
                RespWire three = database(others.get(0), 3)) {
            assertThat(zero.call("SET", "key1", "of 0")).isEqualTo("+OK\r\n");
            assertThat(three.call("EXISTS", "key1")).isEqualTo(":0\r\n");
            assertThat(three.call(pairs("MSETNX", "a"))).isEqualTo(":1\r\n");
            assertThat(three.call(pairs("MSETNX", "b"))).isEqualTo(":0\r\n");
            first.kill9();
            Await.until(
                    "the next primary serves",
                    Tool.TIMEOUT,
                    () -> !three.call("DBSIZE").startsWith("-"));
            assertThat(three.call("DBSIZE")).isEqualTo(":" + KEYS + "\r\n");
            assertThat(three.call("RENAME", "key0", "renamed")).isEqualTo("+OK\r\n");
            assertThat(three.call("MGET", "renamed", "key0", "key1"))
                    .isEqualTo("*3\r\n$1\r\na\r\n$-1\r\n$1\r\na\r\n");
            assertThat(zero.call("GET", "key1")).isEqualTo("$4\r\nof 0\r\n");
            assertThat(zero.call("INFO", "keyspace")).contains("db0:keys=", "db3:keys=" + KEYS);
            assertThat(three.call("FLUSHDB")).isEqualTo("+OK\r\n");
            assertThat(zero.call("GET", "key1")).isEqualTo("$4\r\nof 0\r\n");
            assertThat(zero.call("INFO", "keyspace")).doesNotContain("db3");
        }
    }

    @Test
    void allInterfacesSeeTheSameDatabase() throws Exception {
        String server = "127.0.0.1:" + node.port();
        try (RingKvClient client = RingKvClient.connect(server);
                RespWire redis = database(node, 7);
                Wire textWire = node.wire()) {
            RingKvClient seven = client.database(7);
            seven.apply(new Batch().put("one", "1").put("two", "2")).join();
            assertThat(client.get("one").join()).isEmpty();
            assertThat(seven.count().join()).isEqualTo(2);
            assertThat(redis.call("MGET", "one", "two")).isEqualTo("*2\r\n$1\r\n1\r\n$1\r\n2\r\n");
            assertThat(text(textWire.call("GET --db=7 two"))).isEqualTo("2");
            String lines = "put three 3\nput --database=8 other 8\nnodes\n";
            assertThat(Tool.kv(dir, server, lines, "--database=7").exitCode()).isZero();
            Tool.Result listed = Tool.kv(dir, server, "", "scan", "--database=7");
            assertThat(listed.out().lines()).containsExactly("one", "three", "two");
            assertThat(client.database(8).get("other").join()).isPresent();
            assertThat(redis.call("FLUSHALL")).isEqualTo("+OK\r\n");
            assertThat(seven.count().join()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void keyspaceWideCommandsKeepTheirOrderInAPipeline(int number) throws IOException {
        String slow = "for i=1,300000 do end return redis.call('incr',KEYS[1])";
        String[][] script = {
            {"+OK", "SET", "early", "1"},
            {"+OK", "FLUSHALL"},
            {"$-1", "GET", "early"},
            {":0", "DBSIZE"},
            {"*0", "KEYS", "*"},
            {":1", "EVAL", slow, "1", "p"},
            {"*1\r\n$1\r\np", "KEYS", "*"},
            {":2", "EVAL", slow, "1", "p"},
            {"+OK", "FLUSHDB"},
            {"+OK", "SET", "late", "1"},
            {":1", "DBSIZE"},
            {"*2\r\n$-1\r\n$1\r\n1", "MGET", "p", "late"},
            {"+OK", "FLUSHDB"},
        };
        StringBuilder commands = new StringBuilder();
        StringBuilder answers = new StringBuilder();
        for (String[] step : script) {
            answers.append(step[0]).append("\r\n");
            commands.append(RespWire.command(List.of(step).subList(1, step.length)));
        }
        try (RespWire wire = database(node, number)) {
            assertThat(wire.send(commands.toString()).finishSending().readToEnd())
                    .isEqualTo(answers.toString());
        }
    }

    @Test
    void databasesSurviveAKillOfAllNodes() throws IOException {
        try (RespWire fifteen = database(node, 15)) {
            assertThat(fifteen.call(pairs("MSET", "a"))).isEqualTo("+OK\r\n");
        }
        cluster.nodes().forEach(RealServer::kill9);
        cluster.startAll();
        cluster.awaitHealthy();
        try (RespWire fifteen = database(node, 15)) {
            assertThat(fifteen.call("DBSIZE")).isEqualTo(":" + KEYS + "\r\n");
            assertThat(fifteen.call("KEYS", "key19?")).startsWith("*10\r\n");
        }
    }
}
