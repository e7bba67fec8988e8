package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Requests that span nodes, while something else holds the memory that they need on every node. */
class MemoryScenarioTest extends Scenario {
    private static final String LARGE = "v".repeat(100_000);

    private List<Reservation> exhaust(Purpose purpose) {
        List<Reservation> taken = new ArrayList<>();
        for (SimHost node : script.cluster().nodes()) {
            MemoryBudget budget = script.cluster().memory(node);
            Reservation all = budget.openAccount().reservation(purpose);
            all.add(budget.limitAlone(purpose));
            taken.add(all);
        }
        return taken;
    }

    private RedisClient appendToTwoSlots() {
        return script.redis(replicas.get(2))
                .send("MULTI")
                .send("APPEND " + KEY, LARGE)
                .send("APPEND " + script.keyOf(replicas.get(1)), LARGE)
                .send("EXEC");
    }

    @Test
    void a_transaction_waits_for_memory_and_takes_effect_once() {
        List<Reservation> taken = exhaust(Purpose.COMMANDS);
        RedisClient client = appendToTwoSlots();
        script.seconds(1);
        assertThat(client.received()).endsWith("QUEUED");
        taken.forEach(Reservation::releaseAll);
        script.seconds(1);
        assertThat(client.received()).endsWith("[100000, 100000]");
    }

    @Test
    void a_transaction_that_gets_no_memory_is_refused_by_name_and_delays_no_small_one() {
        exhaust(Purpose.COMMANDS);
        RedisClient large = appendToTwoSlots();
        script.seconds(0.5);
        RedisClient small = script.redis(replicas.get(0))
                .send("MSETNX " + KEY + " a " + script.keyOf(replicas.get(1)) + " b");
        script.seconds(0.5);
        assertThat(small.received()).containsExactly("1");
        script.seconds(5);
        assertThat(large.received())
                .last()
                .asString()
                .contains("TRYAGAIN", Purpose.COMMANDS.description());
        assertThat(script.redis(replicas.get(0), "GET " + KEY)).isEqualTo("a");
    }

    @Test
    void a_relaxed_reader_of_two_streams_gets_what_was_found_if_that_cannot_be_kept() {
        script.set(CrossSlot.RELAXED);
        RedisClient reader = script.redis(replicas.get(2))
                .send("XREAD BLOCK 0 STREAMS " + KEY + " " + script.keyOf(replicas.get(1))
                        + " 0 0");
        script.seconds(0.1);
        exhaust(Purpose.BLOCKED_CLIENTS);
        script.cluster().pause(replicas.get(1));
        script.redis(replicas.get(0), "XADD " + KEY + " 1-1 f", LARGE);
        script.seconds(0.3);
        assertThat(reader.received()).singleElement().asString().contains(LARGE);
    }
}
