package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** On slow machines, a move keeps some slot of a transaction unavailable for longer than a request's timeout. */
@Tag("thorough")
class MovingSlotsScenarioTest {
    private static final String INCREMENT_ALL =
            "local n for _, key in ipairs(KEYS) do n = redis.call('INCR', key) end return n";

    @Test
    void a_transaction_waits_while_its_slots_move_one_after_another() {
        Script script = new Script(Script.withSlots(Rules.ALL, Slots.COUNT));
        SimCluster cluster = script.cluster();
        List<String> keys = script.keys("account", 100);
        cluster.nodes().forEach(node -> cluster.disks().of(node).delaySyncs(600_000_000));

        cluster.coordinators().colocate("on");

        for (int count = 1; !cluster.view().group().isOpen(); count++) {
            RedisClient client = script.redis(cluster.nodes().get(0));
            List<String> words = new ArrayList<>(List.of(INCREMENT_ALL, "" + keys.size()));
            words.addAll(keys);
            client.send("EVAL", words.toArray(String[]::new));
            script.waitFor("the reply", () -> !client.received().isEmpty());

            assertThat(client.received()).containsExactly("" + count);
        }
        assertThat(script.broken()).isEmpty();
    }
}
