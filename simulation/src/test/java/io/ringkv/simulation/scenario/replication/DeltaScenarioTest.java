package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Small changes of hot pages and heads travel and are stored as deltas, with the guarantees of whole rows. */
class DeltaScenarioTest extends Scenario {
    private static final String FIELD =
            "a-field-whose-name-makes-the-row-much-longer-than-a-change-of-its-counter";

    private final SimHost primary = replicas.get(0);
    private final SimHost replica = replicas.get(1);
    private int counter;

    @BeforeEach
    void aHotHash() {

        script.redis(primary, "HSET " + KEY + " " + FIELD + " 0 other 0");
        increment(20);
    }

    @AfterEach
    void allReplicasHaveTheSameRows() {
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(replicas).allSatisfy(node -> assertThat(rows(node)).isEqualTo(rows(primary)));
        assertThat(PageAudit.problems(script.cluster())).isEmpty();
    }

    private Map<String, String> rows(SimHost node) {
        return script.cluster().disks().rows(node, RowSpace.DATA);
    }

    private void increment(int times) {
        for (int i = 0; i < times; i++) {
            assertThat(script.redis(replica, "HINCRBY " + KEY + " " + FIELD + " 1"))
                    .isEqualTo(String.valueOf(++counter));
        }
    }

    @Test
    void replicas_store_deltas_and_continue_from_them_after_a_failover() {
        assertThat(replicas)
                .allSatisfy(node -> assertThat(script.stat(node, "page-deltas")).isGreaterThan(9));
        assertThat(script.stat(replica, "records-refused")).isZero();

        script.cluster().kill(primary);
        increment(20);
        script.cluster().startNode(primary, StoreHealth.INTACT);
    }

    @Test
    void deltas_survive_the_death_of_all_nodes() {
        for (int round = 0; round < 3; round++) {
            replicas.forEach(script.cluster()::kill);
            replicas.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
            script.waitFor("a primary", () -> script.serves(script.primaryOf(KEY)));
            increment(4);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_replica_with_a_lost_or_damaged_row_refuses_its_delta_and_gets_the_row(boolean isLost) {
        script.seconds(2);
        byte[] key = KEY.getBytes(StandardCharsets.UTF_8);
        script.cluster().kill(replica);
        script.cluster().startNode(replica, StoreHealth.INTACT);
        script.seconds(2);
        if (isLost) {
            script.cluster().disks().of(replica).loseRow(Slots.of(key), key);
        } else {
            script.cluster().disks().of(replica).flipBit(Slots.of(key), key, 400);
        }

        increment(1);
        script.seconds(0.1);

        assertThat(script.stat(replica, "records-refused")).isPositive();
    }
}
