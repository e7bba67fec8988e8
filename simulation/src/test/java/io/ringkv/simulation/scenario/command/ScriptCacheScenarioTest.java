package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("thorough")
class ScriptCacheScenarioTest extends Scenario {
    @Test
    void a_loaded_script_outlasts_any_number_of_evaluated_ones_on_every_node() {
        SimHost first = replicas.get(0);
        script.redis(first, "EVAL", "return 7", "1", KEY);
        String digest = script.redis(first, "SCRIPT LOAD", "return 7");

        for (int i = 0; i < 50; i++) {
            assertThat(script.redis(
                            first, "EVAL", "return " + i + " --" + "x".repeat(100_000), "1", KEY))
                    .isEqualTo("" + i);
        }

        for (SimHost node : replicas) {
            assertThat(script.redis(node, "SCRIPT EXISTS " + digest)).contains("1");
        }
    }

    private static final String LONG_INCR =
            "return redis.call('incr', KEYS[1]) --" + "x".repeat(2_000);

    @Test
    void a_pipeline_keeps_its_order_although_the_primary_has_flushed_its_script() {
        SimHost node = replicas.get(1);
        String call = "EVALSHA " + script.redis(node, "SCRIPT LOAD", LONG_INCR) + " 1 " + KEY;
        RedisClient client = script.redis(node).send(call).send(call);
        script.seconds(0.1);

        script.cutOneWay(replicas.get(0), node);
        script.redis(replicas.get(0), "SCRIPT FLUSH");
        client.send(call).send("INCR " + KEY);
        script.seconds(0.1);
        script.heal();
        script.seconds(1);

        assertThat(client.received()).containsExactly("1", "2", "3", "4");
        assertThat(script.redis(node, call)).startsWith("NOSCRIPT");
    }

    @Test
    void more_scripts_than_a_connection_pins_run_in_one_slot_and_across_slots() {
        String other = script.keyOf(replicas.get(1));
        List<RedisClient> clients = replicas.stream().map(script::redis).toList();
        for (int i = 0; i < 4 * 260; i++) {
            for (RedisClient client : clients) {
                client.send("EVAL", LONG_INCR + i / 4, "2", KEY, i % 2 == 0 ? KEY : other);
            }
        }
        for (RedisClient client : clients) {
            for (int i = 1; i <= 4; i++) {
                int count = i * 260;
                script.waitFor("the replies", () -> client.received().size() >= count);
            }
            assertThat(client.received().stream().map(Long::valueOf)).isSorted();
        }
        assertThat(script.redis(replicas.get(0), "GET " + KEY)).isEqualTo("3120");
    }
}
