package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.MemberState;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

/** A network partition between nodes, all of which still reach the coordinator. */
class NodeLinkCutScenarioTest extends Scenario {
    private final SimHost isolated = replicas.get(0);

    private void cutOffFromTheOtherNodes() {
        script.cut(isolated, replicas.get(1));
        script.cut(isolated, replicas.get(2));
    }

    @Test
    void others_serve_the_slots_of_a_node_that_reaches_no_other_and_hand_them_back() {
        script.put(isolated, KEY, "first");
        cutOffFromTheOtherNodes();
        double cut = script.now();
        script.waitFor(
                "a write", () -> script.put(replicas.get(1), KEY, "second").isOk());
        assertThat(script.now() - cut).isLessThan(5);
        assertThat(value()).isEqualTo("second");
        assertThat(script.memberOf(isolated).state()).isEqualTo(MemberState.UP);

        script.seconds(10);
        long epoch = script.cluster().view().epoch();
        script.seconds(60);
        assertThat(script.cluster().view().epoch())
                .as("no further view changes")
                .isEqualTo(epoch);

        script.heal();
        script.waitFor("the preferred primary", () -> script.primaryOf(KEY) == isolated);
        assertThat(value()).isEqualTo("second");
        assertThat(script.violations()).isEmpty();
    }
}
