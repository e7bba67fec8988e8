package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

class WaitForSyncScenarioTest extends Scenario {
    private RedisClient writeAndWait(String value, int timeoutMs) {
        RedisClient client = script.redis(replicas.get(1))
                .send("SET " + KEY + " " + value)
                .send("WAITAOF 1 2 " + timeoutMs);
        script.waitFor("both replies", () -> client.received().size() == 2);
        return client;
    }

    @Test
    void a_write_is_on_every_disk_when_waitaof_says_so() {
        cutPowerAfterWaits(3);
    }

    @Test
    @Tag("slow")
    void that_holds_through_many_power_cuts() {
        cutPowerAfterWaits(20);
    }

    private void cutPowerAfterWaits(int rounds) {
        for (int round = 0; round < rounds; round++) {
            String value = "v" + round;
            assertThat(writeAndWait(value, 0).received()).containsExactly("OK", "[1, 2]");
            List<StoreHealth> stores =
                    replicas.stream().map(script.cluster()::powerCut).toList();
            for (int i = 0; i < replicas.size(); i++) {
                assertThat(script.cluster()
                                .disks()
                                .rows(replicas.get(i), RowSpace.DATA)
                                .values())
                        .anyMatch(row -> row.contains(
                                HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8))));
                script.cluster().startNode(replicas.get(i), stores.get(i));
            }
            script.seconds(5);
            script.waitFor(
                    "all replicas to be in sync",
                    () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        }
    }

    @Test
    void a_replica_that_does_not_answer_is_not_counted() {
        script.cluster().pause(replicas.get(2));
        script.seconds(5);
        assertThat(writeAndWait("v", 500).received()).containsExactly("OK", "[1, 1]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wait_returns_once_enough_replicas_have_the_writes(boolean isColocated) {
        if (isColocated) {
            script.colocate();
        }
        List<SimHost> nodes = script.replicasOf(KEY);
        SimHost primary = script.primaryOf(KEY);
        SimHost slow = nodes.get(nodes.get(2).equals(primary) ? 1 : 2);
        script.cutOneWay(primary, slow);
        RedisClient client =
                script.redis(primary).send("SET " + KEY + " v").send("WAIT 1 0").send("WAIT 2 0");
        script.seconds(0.1);
        assertThat(client.received()).containsExactly("OK", "1");

        script.heal();
        script.waitFor("the last reply", () -> client.received().size() == 3);
        assertThat(client.received()).last().isEqualTo("2");
    }

    @Test
    @Tag("slow")
    void wait_returns_fewer_replicas_only_at_its_timeout() {
        RedisClient client =
                script.redis(replicas.get(1)).send("SET " + KEY + " v").send("WAIT 3 2000");
        script.seconds(1.9);
        assertThat(client.received()).containsExactly("OK");

        script.seconds(0.3);
        assertThat(client.received()).containsExactly("OK", "2");
    }

    @Test
    void wait_does_not_count_a_replica_that_is_down() {
        script.cluster().kill(replicas.get(2));
        script.seconds(5);

        assertThat(script.redis(replicas.get(1), "WAIT 2 500")).isEqualTo("1");
    }

    @Test
    void wait_does_not_block_in_a_transaction() {
        RedisClient client =
                script.redis(replicas.get(1)).send("MULTI").send("WAIT 3 0").send("EXEC");
        script.seconds(0.1);

        assertThat(client.received()).hasSize(3);
    }
}
