package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
}
