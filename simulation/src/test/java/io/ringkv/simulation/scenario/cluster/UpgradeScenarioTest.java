package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Formats;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UpgradeScenarioTest {

    @Test
    void forwarding_works_before_and_after_the_format_rises() {
        Script script = new Script(Script.fewSlots(Rules.ALL), Formats.PREVIOUS);
        SimHost node = script.cluster().nodes().get(0);
        String key = script.keyOf(script.cluster().nodes().get(1));

        for (int i = 1; i <= 100; i++) {
            assertThat(script.redis(node, "SET " + key + " v" + i)).isEqualTo("OK");
            assertThat(script.redis(node, "GET " + key)).isEqualTo("v" + i);
            if (i == 10) {
                assertThat(script.cluster().view().format()).isEqualTo(Formats.PREVIOUS);
                script.upgrade();
            }
            script.seconds(0.05);
        }
        assertThat(script.cluster().view().format()).isEqualTo(Formats.CURRENT);
        assertThat(script.broken()).isEmpty();
    }
}
