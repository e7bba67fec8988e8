package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.NetworkSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** On slow machines, a move keeps some slot of a transaction unavailable for longer than a request's timeout. */
@Tag("thorough")
class MovingSlotsScenarioTest {
    private static final String INCREMENT_ALL =
            "local n for _, key in ipairs(KEYS) do n = redis.call('INCR', key) end"
                    + " redis.call('SET', 'job' .. n, 1) return n";

    private int transactions;

    @ParameterizedTest
    @CsvSource({"1, 1", "8, 200"})
    void transactions_wait_while_their_slots_move_one_after_another(
            int pipelineDepth, long delayMs) {
        NetworkSettings network =
                new NetworkSettings(delayMs * 1_000_000, 0, 0, 1, 15_000_000_000L);
        Script script = new Script(Script.withSlots(Rules.ALL, Slots.COUNT).network(network));
        SimCluster cluster = script.cluster();

        cluster.nodes().forEach(node -> cluster.disks().of(node).delaySyncs(600_000_000));

        cluster.coordinators().colocate("on");
        transactUntil(script, pipelineDepth, () -> cluster.view().group().isOpen());
        cluster.coordinators().colocate("off");

        transactUntil(
                script,
                pipelineDepth,
                () -> script.logged().stream()
                        .anyMatch(line -> line.contains("is spread over the ring")));
    }

    @Test
    void slots_that_need_no_transfer_are_colocated_in_a_few_epochs() {
        Script script = new Script(Script.withSlots(Rules.ALL, Slots.COUNT));
        SimCluster cluster = script.cluster();
        long before = cluster.view().epoch();

        cluster.coordinators().colocate("on");

        transactUntil(script, 1, () -> cluster.view().group().isOpen());
        assertThat(cluster.view().epoch() - before).isLessThan(10);
    }

    private void transactUntil(Script script, int pipelineDepth, BooleanSupplier isDone) {
        List<String> keys = script.keys("account", 100);
        List<String> words = new ArrayList<>(List.of(INCREMENT_ALL, "" + keys.size()));
        words.addAll(keys);
        while (!isDone.getAsBoolean()) {
            RedisClient client = script.redis(script.cluster().nodes().get(0));
            List<String> expected = new ArrayList<>();
            while (expected.size() < pipelineDepth) {
                client.send("EVAL", words.toArray(String[]::new));
                expected.add("" + ++transactions);
            }
            script.waitFor("the replies", () -> client.received().size() == pipelineDepth);

            assertThat(client.received()).isEqualTo(expected);
        }
        assertThat(script.broken()).isEmpty();
    }
}
