package io.ringkv.simulation.scenario.replication;

import static io.ringkv.simulation.scenario.rules.RuleFixture.KEY;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.RuleFixture;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** A node that forwards a read confirms it only if it makes a majority of the replica set together with the primary. */
class ForwardedReadScenarioTest {
    @ParameterizedTest
    @CsvSource({"4, 3, false", "5, 5, true"})
    void a_minority_with_an_old_view_serves_no_stale_read(
            int nodes, int replicas, boolean isVoter) {
        SimSettings quiet = Script.fewSlots(Rules.ALL);
        RuleFixture fixture =
                new RuleFixture(quiet.cluster(quiet.cluster().sized(nodes, replicas)));
        Script script = fixture.script;
        SimHost sender = fixture.cluster().nodes().stream()
                .filter(node ->
                        node != fixture.primary && script.replicasOf(KEY).contains(node) == isVoter)
                .findFirst()
                .orElseThrow();
        fixture.put(sender, "first");
        List<SimHost> minority = List.of(fixture.primary, sender);
        for (SimHost isolated : minority) {
            script.cut(isolated, fixture.cluster().coordinators().first());
            fixture.cluster().nodes().stream()
                    .filter(node -> !minority.contains(node))
                    .forEach(node -> script.cut(isolated, node));
        }
        script.waitFor("another primary", () -> script.primaryOf(KEY) != fixture.primary);
        script.seconds(1);
        fixture.put(script.primaryOf(KEY), "second");

        assertThat(script.get(sender, KEY).isError()).isTrue();
        assertThat(script.violations()).isEmpty();
    }
}
