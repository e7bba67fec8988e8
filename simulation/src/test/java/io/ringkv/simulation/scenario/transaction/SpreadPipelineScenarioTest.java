package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Deep pipelines while database 0 is spread. */
class SpreadPipelineScenarioTest {
    private final Script script = new Script(Rules.ALL);
    private final SimCluster cluster = script.cluster();
    private final List<String> keys = script.keys("key", 100);
    private final SimHost manager =
            cluster.member(Objects.requireNonNull(cluster.view().primaryOf(Slots.TRANSACTION_LOG))
                    .id());
    private final SimHost other =
            cluster.nodes().stream().filter(node -> node != manager).findFirst().orElseThrow();

    /** Sends the commands for each key in turn, with the key in place of $. */
    private RedisClient send(String... commands) {
        RedisClient client = script.redis(other);
        keys.forEach(key ->
                Stream.of(commands).forEach(command -> client.send(command.replace("$", key))));
        return client;
    }

    private void expect(RedisClient client, String... firstWords) {
        script.waitFor(
                "all replies", () -> client.received().size() == keys.size() * firstWords.length);
        assertThat(client.received().stream().map(reply -> reply.split(" ", -1)[0]))
                .containsExactlyElementsOf(
                        keys.stream().flatMap(key -> Stream.of(firstWords)).toList());
    }

    @Test
    void a_few_transactions_carry_the_pipeline_and_each_command_has_its_own_reply() {
        expect(
                send("GET $", "SET $ 1", "LPOP $", "INCR $", "GET $"),
                "nil",
                "OK",
                "WRONGTYPE",
                "2",
                "2");
        assertThat(script.stat(manager, "transactions")).isBetween(2L, 10L);
    }

    @Test
    void a_full_store_refuses_only_the_commands_that_need_space() {
        expect(send("SET $ 1"), "OK");
        cluster.nodes().forEach(node -> cluster.diskFull(node, true));
        script.seconds(2);

        expect(send("SET $ 2", "GET $", "DEL $"), "OOM", "1", "1");
    }

    @Test
    void replies_that_are_too_long_to_be_stored_together_survive_a_failover() {
        String value = "x".repeat(12_000);
        expect(send("SET $ " + value), "OK");

        RedisClient client = send("GETDEL $");
        // No transaction commits if the whole pipeline happens to be one batch.
        script.silenceAfter(
                manager, sent -> sent.verb() == Verb.TRANSACTION && Step.of(sent) == Step.COMMIT);
        script.waitFor(
                "a commit or all replies",
                () -> script.isSilenced(manager) || client.received().size() == keys.size());
        script.seconds(0.01);
        cluster.kill(manager);

        expect(client, value);
    }

    @Test
    void the_replies_of_the_text_protocol_keep_their_versions() {
        Script.Connection client = script.connect(other);
        keys.forEach(key -> client.send(
                Request.builder(Verb.PUT).argument(key).value(new byte[1]).build()));

        script.waitFor("all replies", () -> client.replies.size() == keys.size());
        assertThat(client.replies)
                .extracting(reply -> reply.field("v"))
                .doesNotContainNull()
                .doesNotContain("0.0");
    }

    @Test
    void a_pipeline_on_available_slots_outlasts_a_manager_that_cannot_fail_over() {
        List<String> available =
                keys.stream().filter(key -> script.primaryOf(key) != manager).toList();
        cluster.coordinators().kill();
        cluster.pause(manager);
        RedisClient client = script.redis(other);
        script.seconds(3);
        available.forEach(key -> client.send("INCR " + key));

        script.waitFor("all replies", () -> client.received().size() == available.size());
        assertThat(client.received()).containsOnly("1");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 15, 20, 25, 30})
    void each_command_runs_once_if_the_manager_dies(int millis) {
        RedisClient client = send("GET $", "INCR $", "INCR $");
        script.seconds(millis / 1e3);
        cluster.kill(manager);

        expect(client, "nil", "1", "2");
    }
}
