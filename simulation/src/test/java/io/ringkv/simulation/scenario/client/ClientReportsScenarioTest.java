package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.Stream;

/** What clients learn of their own writes and scripts. The parameter is the client's node; 0 is the key's primary. */
class ClientReportsScenarioTest extends Scenario {
    private static final String INVALIDATION = "[invalidate, [" + KEY + "]]";

    private RedisClient client(int replica, String... commands) {
        RedisClient client = script.redis(replicas.get(replica));
        Stream.of(commands).forEach(client::send);
        script.seconds(0.2);
        client.received().clear();
        return client;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void noloop_hides_only_the_clients_own_writes(int node) {
        for (String mode : List.of("", " BCAST")) {
            RedisClient writer =
                    client(node, "HELLO 3", "CLIENT TRACKING ON NOLOOP" + mode, "GET " + KEY);
            RedisClient reader =
                    client(node, "HELLO 3", "CLIENT TRACKING ON NOLOOP" + mode, "GET " + KEY);

            writer.send("SET " + KEY + " 1").send("INCR " + KEY).send("GET " + KEY);
            writer.send("EVAL", "return redis.call('incr', KEYS[1])", "1", KEY);
            writer.send("MULTI").send("INCR " + KEY).send("EXEC");
            script.seconds(0.5);
            assertThat(writer.received())
                    .containsExactly("OK", "2", "2", "3", "OK", "QUEUED", "[4]");
            assertThat(reader.received()).isNotEmpty().containsOnly(INVALIDATION);

            script.redis(replicas.get(2), "SET " + KEY + " other");
            script.seconds(0.2);
            assertThat(writer.received()).endsWith("[4]", INVALIDATION);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void tracking_that_starts_in_a_transaction_invalidates_what_that_has_read(int node) {
        RedisClient cache = client(
                node, "HELLO 3", "SET " + KEY + " v", "MULTI", "CLIENT TRACKING ON", "GET " + KEY);
        cache.send("EXEC").send("GET " + KEY);
        script.seconds(0.2);
        script.redis(replicas.get(2), "DEL " + KEY);
        script.seconds(0.2);
        assertThat(cache.received()).hasSize(4).startsWith("[OK, v]").endsWith(INVALIDATION);

        cache.send("MULTI")
                .send("CLIENT TRACKING OFF")
                .send("CLIENT TRACKING ON BCAST")
                .send("EXEC");
        script.seconds(0.2);
        assertThat(cache.received()).last().asString().startsWith("EXECABORT");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void monitor_shows_each_command_of_a_script_once_however_often_that_is_evaluated(int node) {
        String other = new TransactionSchedules(script).b;
        RedisClient monitor = client(2, "MONITOR");
        RedisClient caller = client(node, "HELLO 3", "CLIENT TRACKING ON NOLOOP");
        caller.send(
                "EVAL",
                "redis.call('get', KEYS[1]) for i = 1, 300000 do end return redis.call('incr', ARGV[1])",
                "1",
                KEY,
                other);
        script.waitFor("the reply", () -> !caller.received().isEmpty());
        script.seconds(0.2);
        assertThat(caller.received()).containsExactly("1");
        assertThat(monitor.received().stream()
                        .filter(line -> line.contains("lua]"))
                        .map(line -> line.split(" ", 2)[1]))
                .containsExactly(
                        "[0 lua] \"get\" \"" + KEY + '"', "[0 lua] \"incr\" \"" + other + '"');
    }
}
