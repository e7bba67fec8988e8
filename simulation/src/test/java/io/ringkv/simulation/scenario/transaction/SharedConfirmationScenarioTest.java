package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** With five nodes, the slots of one primary have different replica sets. */
class SharedConfirmationScenarioTest extends Scenario {
    SharedConfirmationScenarioTest() {
        super(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN).sized(5, 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXISTS", "DEL"})
    void a_split_command_needs_a_majority_of_each_replica_set(String command) {
        List<SimHost> replicas = script.replicasOf(KEY);
        SimHost primary = replicas.get(0);
        String reachable = script.keys("other", 100).stream()
                .filter(key -> script.primaryOf(key) == primary
                        && !replicas.containsAll(script.replicasOf(key)))
                .findFirst()
                .orElseThrow();
        script.cut(primary, replicas.get(1));
        script.cut(primary, replicas.get(2));

        RedisClient client = script.redis(primary).send(command, reachable, KEY);
        assertThat(script.redis(primary, command, reachable)).isEqualTo("0");
        script.seconds(0.3);
        assertThat(client.received()).isEmpty();

        script.heal();
        script.waitFor("the reply", () -> !client.received().isEmpty());
        assertThat(client.received()).containsExactly("0");
    }
}
