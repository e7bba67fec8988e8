package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** The running sums behind {@code DBSIZE} and {@code STATS}, while slots change their primaries. */
@Tag("slow")
class KeyCountScenarioTest {
    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final List<SimHost> nodes = script.cluster().nodes();
    private final SimHost node = nodes.get(0);

    private void assertKeys(long count) {
        script.seconds(15);
        List<SimHost> running = nodes.stream().filter(SimHost::running).toList();
        assertThat(script.redis(node, "DBSIZE")).isEqualTo(Long.toString(count));
        assertThat(running).map(each -> script.stat(each, "keys")).containsOnly(count);
        assertThat(running.stream()
                        .mapToLong(each -> script.stat(each, "keys-primary"))
                        .sum())
                .isEqualTo(count);
    }

    @Test
    void the_counts_follow_a_failover_a_catch_up_and_a_flush() {
        List<String> keys = script.keys("key", 60);
        keys.forEach(key -> script.redis(node, "SET", key, "value"));
        assertKeys(60);

        script.cluster().kill(nodes.get(1));
        keys.subList(0, 20).forEach(key -> script.redis(node, "DEL", key));
        assertKeys(40);

        script.cluster().startNode(nodes.get(1), StoreHealth.INTACT);
        assertKeys(40);

        script.redis(node, "FLUSHDB");
        script.redis(node, "SET", keys.get(59), "value");
        assertKeys(1);
        assertThat(script.broken()).isEmpty();
    }
}
