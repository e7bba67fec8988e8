package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Operations with more keys or pages than one log entry holds, through a node that forwards them. */
@Tag("process")
@Tag("full")
class LargeOperationsTest {

    private static final int COUNT = 20_000;
    private static final String ALL = ":" + COUNT + "\r\n";
    private static final List<String> KEYS =
            IntStream.rangeClosed(1, COUNT).mapToObj(i -> "key:" + i).toList();

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.start(3);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static RespWire connect(int database) throws IOException {
        RespWire wire = new RespWire(cluster.nodes().get(1).port(), Duration.ofMinutes(2));
        assertThat(wire.call("SELECT", "" + database)).isEqualTo("+OK\r\n");
        return wire;
    }

    private static List<String> withKeys(String... command) {
        return Stream.concat(Stream.of(command), KEYS.stream()).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void transactions_scripts_and_commands_use_many_keys(int database) throws IOException {
        try (RespWire wire = connect(database)) {
            wire.call("MULTI");
            wire.send(KEYS.stream()
                    .map(key -> RespWire.command(List.of("INCR", key)))
                    .collect(Collectors.joining()));
            for (int i = 0; i < COUNT; i++) {
                assertThat(wire.readReply()).isEqualTo("+QUEUED\r\n");
            }
            assertThat(wire.call("EXEC")).isEqualTo("*" + COUNT + "\r\n" + ":1\r\n".repeat(COUNT));

            String increment =
                    "for i = 1, ARGV[1] do redis.call('INCR', 'key:' .. i) end return ARGV[1] + 0";
            assertThat(wire.call("EVAL", increment, "0", "" + COUNT)).isEqualTo(ALL);
            String twos = "*" + COUNT + "\r\n" + "$1\r\n2\r\n".repeat(COUNT);
            assertThat(wire.call(withKeys("MGET"))).isEqualTo(twos);

            assertThat(wire.call(withKeys("SADD", "names"))).isEqualTo(ALL);
            assertThat(wire.call("RENAME", "names", "renamed")).isEqualTo("+OK\r\n");
            assertThat(wire.call("SORT", "renamed", "BY", "*", "GET", "*")).isEqualTo(twos);
            assertThat(wire.call(withKeys("DEL"))).isEqualTo(ALL);
            assertThat(wire.call("DBSIZE")).isEqualTo(":1\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void an_operation_beyond_the_budget_writes_nothing_and_names_the_option(int database)
            throws IOException {
        try (RespWire wire = connect(database)) {
            String script =
                    "local value = string.rep('x', 500000) for i = 1, 1000 do redis.call('SET', 'large' .. i, value) end";

            assertThat(wire.call("EVAL", script, "0"))
                    .startsWith("-ERR")
                    .contains("nothing was written", "KV_JAVA_OPTS");
            assertThat(wire.call("EXISTS", "large1")).isEqualTo(":0\r\n");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void a_script_counts_once_however_often_a_transaction_calls_it(int database)
            throws IOException {
        try (RespWire wire = connect(database)) {
            String source =
                    "return redis.call('INCR', KEYS[1]) --" + "x".repeat(500_000) + database;
            String digest = wire.call("SCRIPT", "LOAD", source).lines().toList().get(1);
            wire.call("MULTI");
            for (int i = 0; i < 1_000; i++) {
                wire.call("EVALSHA", digest, "1", "calls");
            }

            assertThat(wire.call("EXEC")).startsWith("*1000\r\n:1\r\n").endsWith(":1000\r\n");
        }
    }

    @Test
    void every_notification_of_a_large_operation_arrives() throws IOException {
        int count = 2_500;
        String key = "k".repeat(8_000);
        try (RespWire wire = connect(5);
                RespWire subscriber = connect(5)) {
            wire.call("CONFIG", "SET", "notify-keyspace-events", "Eg$");
            subscriber.call("SUBSCRIBE", "__keyevent@5__:del");
            wire.call(
                    "EVAL",
                    "for i = 1, ARGV[1] do redis.call('INCR', KEYS[1]) end redis.call('DEL', KEYS[1])",
                    "1",
                    key,
                    "" + count);

            assertThat(subscriber.readReply()).contains(":del", key);
            wire.call("CONFIG", "SET", "notify-keyspace-events", "");
        }
    }

    @Test
    void kv_queues_select_and_flushdb_in_a_transaction() throws IOException {
        try (RespWire first = connect(6);
                RespWire second = connect(7)) {
            first.call("SET", "old", "1");
            second.call("SET", "old", "1");
            String lines =
                    "SELECT 6\nMULTI\nFLUSHDB\nSET new 6\nSELECT 7\nSET new 7\nEXEC\nINCR new\n";

            Tool.kv(cluster.dir(), cluster.nodes().get(0).address(), lines).assertSucceeded();

            assertThat(first.call("MGET", "old", "new")).isEqualTo("*2\r\n$-1\r\n$1\r\n6\r\n");
            assertThat(second.call("MGET", "old", "new")).isEqualTo("*2\r\n$1\r\n1\r\n$1\r\n8\r\n");
        }
    }
}
