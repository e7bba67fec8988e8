package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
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
}
