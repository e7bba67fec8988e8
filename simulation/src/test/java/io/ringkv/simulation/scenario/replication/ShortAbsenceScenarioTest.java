package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica that was down briefly receives only the writes that it missed, not a full sync. */
class ShortAbsenceScenarioTest extends Scenario {
    private static final int KEYS = 200;
    private static final String LARGE = "x".repeat(1_000);

    @BeforeEach
    void manyKeysInOneSlot() {
        for (int i = 0; i < KEYS; i++) {
            script.put(replicas.get(0), "{" + KEY + "}" + i, LARGE);
        }
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
    }

    private long transferredBytes() {
        long bytes = 0;
        for (SimHost node : replicas) {
            for (Item item : script.call(node, Request.of(Verb.STATS)).items()) {
                bytes += item.word(0).equals("copy-bytes-sent") ? Long.parseLong(item.word(1)) : 0;
            }
        }
        return bytes;
    }

    private void writeWhileDown(SimHost downNode) {
        script.cluster().kill(downNode);
        script.waitFor("a primary", () -> script.primaryOf(KEY) != downNode);
        SimHost primary = script.primaryOf(KEY);
        script.put(primary, "{" + KEY + "}7", "new");
        script.cluster().startNode(downNode, StoreHealth.INTACT);
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
    }

    @Test
    void a_replica_gets_the_tail_of_the_term() {
        writeWhileDown(replicas.get(2));
        assertThat(transferredBytes()).isBetween(1L, 5_000L);
    }

    @Test
    void a_returning_primary_gets_only_the_writes_of_the_next_term() {
        writeWhileDown(replicas.get(0));
        assertThat(transferredBytes()).isBetween(1L, 5_000L);
    }
}
