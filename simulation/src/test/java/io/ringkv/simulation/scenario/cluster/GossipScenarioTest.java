package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

/** What nodes learn by gossip without a coordinator, and how a coordinator uses their suspicions. */
class GossipScenarioTest extends Scenario {
    private final SimHost a = replicas.get(0);
    private final SimHost b = replicas.get(1);
    private final SimHost c = replicas.get(2);

    private Item gossipEntry(SimHost observer, SimHost about) {
        return script.call(observer, Request.of(Verb.GOSSIP)).items().stream()
                .filter(item -> item.word(0).equals(about.name()))
                .findFirst()
                .orElseThrow();
    }

    private boolean suspects(SimHost observer, SimHost about) {
        return "suspect".equals(gossipEntry(observer, about).field("state"));
    }

    private MemberState stateOf(SimHost node) {
        return script.memberOf(node).state();
    }

    @Test
    void a_new_view_reaches_a_node_that_is_cut_off_from_the_coordinator() {
        script.cut(c, script.cluster().coordinators().first());
        script.cluster().core(a).diskFull(true);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != a);
        long epoch = script.cluster().view().epoch();
        script.waitFor(
                "the new view to reach the cut-off node",
                () -> script.cluster().core(c).epoch() >= epoch);
        assertThat(script.now()).isLessThan(30);
    }

    @Test
    void a_suspected_node_refutes_the_suspicion() {
        script.cluster().pause(c);
        script.waitFor("a suspicion", () -> suspects(a, c) || suspects(b, c));
        script.cluster().resume(c);
        script.waitFor("the suspicion to be refuted", () -> !suspects(a, c) && !suspects(b, c));
        assertThat(gossipEntry(a, c).longField("inc", 0)).isPositive();
    }

    @Test
    void one_bad_link_takes_nobody_down() {
        script.cut(b, c);
        script.seconds(20);
        assertThat(suspects(a, b) || suspects(a, c)).isFalse();
        assertThat(stateOf(b)).isEqualTo(MemberState.UP);
        assertThat(stateOf(c)).isEqualTo(MemberState.UP);
    }

    @Test
    void nodes_detect_a_dead_node_without_the_coordinator() {
        script.cluster().coordinators().kill();
        script.cluster().kill(c);
        script.waitFor(
                "both survivors to suspect the dead node", () -> suspects(a, c) && suspects(b, c));
        assertThat(gossipEntry(a, c).field("by")).isNotNull();
        assertThat(suspects(a, b)).isFalse();
    }

    @Test
    void gossip_gets_a_machine_without_power_declared_down_before_the_node_timeout() {
        script.seconds(10);
        double startedAt = script.now();
        script.cluster().powerCut(c);
        script.waitFor("the node to be DOWN", () -> stateOf(c) == MemberState.DOWN);
        assertThat(script.now() - startedAt).isBetween(1.0, 2.5);
    }

    @Test
    void a_restarted_node_is_not_suspected_for_its_previous_incarnation() {
        script.cluster().kill(c);
        script.waitFor("the node to be DOWN", () -> stateOf(c) == MemberState.DOWN);
        script.cluster().startNode(c, StoreHealth.INTACT);
        script.waitFor(
                "the node to be UP and serving",
                () -> stateOf(c) == MemberState.UP && script.serves(c));
        script.seconds(1);
        assertThat(suspects(a, c)).isFalse();
    }
}
