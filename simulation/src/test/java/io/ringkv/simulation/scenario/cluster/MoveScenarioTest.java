package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Nodes join and leave a cluster that has data, and clients notice nothing but the load. */
@Tag("thorough")
class MoveScenarioTest extends Scenario {
    private static final int KEYS = 300;

    private final List<String> keys = script.keys("k", KEYS);

    MoveScenarioTest() {
        // Enough slots for the shares of the nodes to be close to their weights.
        super(Script.withSlots(Rules.ALL, 2_048));
    }

    @BeforeEach
    void writeKeys() {
        for (int i = 0; i < KEYS; i++) {
            assertThat(script.put(replicas.get(0), keys.get(i), "v" + i).status())
                    .isEqualTo(Status.OK);
        }
        script.seconds(1);
    }

    private void assertAllKeysReadable(SimHost entryNode) {
        for (int i = 0; i < KEYS; i++) {
            Reply reply = script.get(entryNode, keys.get(i));
            assertThat(new String(Objects.requireNonNull(reply.block()), StandardCharsets.UTF_8))
                    .isEqualTo("v" + i);
        }
        assertThat(script.violations()).isEmpty();
    }

    /** Counts the node's slots in the coordinator's view, which may be empty right after a start. */
    private long slotsOn(SimHost node) {
        return script.cluster().view().assignedSlots().stream()
                .filter(assigned -> assigned.assignment().voter(node.name()) != null)
                .mapToLong(assigned -> assigned.slots().size())
                .sum();
    }

    private long preferredOn(SimHost node) {
        return script.cluster().view().assignedSlots().stream()
                .filter(assigned ->
                        assigned.assignment().voters().get(0).node().equals(node.name()))
                .mapToLong(assigned -> assigned.slots().size())
                .sum();
    }

    private boolean isBalanced() {
        return script.cluster().replicas().firstOutOfSyncSlot() < 0
                && "0".equals(rebalance("STATUS").field("copies"));
    }

    private Reply rebalance(String what) {
        return ask(Verb.REBALANCE, what);
    }

    private Reply ask(Verb verb, String argument) {
        return script.call(
                script.cluster().coordinators().first(),
                Request.builder(verb).argument(argument).build());
    }

    private SimHost joined() {
        SimHost fourth = script.cluster().addNode();
        script.cluster().startNode(fourth, StoreHealth.EMPTY);
        script.waitFor("the new node to get slots", () -> slotsOn(fourth) > 0);
        script.waitFor("the rebalance to finish", this::isBalanced);
        return fourth;
    }

    /** Restarts the node with another weight and zone. */
    private void relocate(SimHost node, int weight, String zone) {
        script.cluster().kill(node);
        script.cluster().setSite(node, new SimCluster.Site(weight, zone));
        script.cluster().startNode(node, StoreHealth.INTACT);
        script.waitFor("the view to show the new weight and zone", () -> {
            Member member = script.memberOf(node);
            return member.weight() == weight && member.zone().equals(zone);
        });
        // Wait until the placement uses the new weight and zone.
        script.seconds(3);
        script.waitFor("the rebalance to finish", this::isBalanced);
    }

    @Test
    @Tag("slow")
    void a_node_restarted_with_twice_the_weight_is_preferred_for_about_twice_as_many_slots() {
        joined();
        SimHost fifth = joined();
        long before = slotsOn(fifth);
        relocate(fifth, 2, "");
        for (SimHost other : script.cluster().nodes().subList(0, 4)) {
            assertThat((double) preferredOn(fifth) / preferredOn(other)).isBetween(1.7, 2.5);
        }
        assertThat(slotsOn(fifth)).isGreaterThan(before * 5 / 4);
        assertAllKeysReadable(fifth);
    }

    @Test
    @Tag("slow")
    void after_restarts_with_zones_each_slots_replicas_are_in_distinct_zones() {
        for (int i = 0; i < 3; i++) {
            script.cluster().startNode(script.cluster().addNode(), StoreHealth.EMPTY);
        }
        List<SimHost> nodes = script.cluster().nodes();
        script.waitFor("the new node to get slots", () -> slotsOn(nodes.get(5)) > 0);
        script.waitFor("the rebalance to finish", this::isBalanced);
        for (int i = 0; i < 6; i++) {
            relocate(nodes.get(i), 1, List.of("a", "a", "b", "b", "c", "c").get(i));
        }
        for (View.AssignedSlots assigned : script.cluster().view().assignedSlots()) {
            assertThat(assigned.assignment().voters())
                    .extracting(voter ->
                            script.cluster().view().member(voter.node()).zone())
                    .containsExactlyInAnyOrder("a", "b", "c");
        }
        assertAllKeysReadable(nodes.get(5));
    }

    @Test
    void a_fourth_node_gets_its_share_and_the_sources_drop_the_moved_slots() {
        SimHost fourth = joined();
        assertThat(slotsOn(fourth))
                .isBetween(
                        3 * script.slotCount() / 4 * 9L / 10,
                        3 * script.slotCount() / 4 * 11L / 10);
        assertAllKeysReadable(fourth);
        script.waitFor(
                "moved slots to be dropped at their sources",
                () -> script.cluster().nodes().stream()
                        .allMatch(node -> syncedSlotCount(node) == slotsOn(node)));
        assertAllKeysReadable(replicas.get(0));
    }

    /** Each of the three primaries moves slots for the first time, and so starts with a small batch. */
    @Test
    void the_first_batch_of_moves_is_small() {
        SimHost fourth = script.cluster().addNode();
        script.cluster().startNode(fourth, StoreHealth.EMPTY);
        script.waitFor("the first slots", () -> slotsOn(fourth) > 0);
        assertThat(slotsOn(fourth)).isLessThanOrEqualTo(3 * 4);
    }

    private long syncedSlotCount(SimHost node) {
        long syncedSlotCount = 0;
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            syncedSlotCount += script.cluster().core(node).syncedTerm(slot) > 0 ? 1 : 0;
        }
        return syncedSlotCount;
    }

    @Test
    void a_node_that_is_drained_holds_nothing_and_can_be_removed() {
        SimHost fourth = joined();
        SimHost drained = replicas.get(0);
        assertThat(ask(Verb.DRAIN, drained.name()).isOk()).isTrue();
        assertThat(script.memberOf(drained).state()).isEqualTo(MemberState.DRAINING);
        script.waitFor(
                "the drained node to hold no slots", () -> slotsOn(drained) == 0 && isBalanced());
        assertAllKeysReadable(drained);
        assertThat(ask(Verb.REMOVE_NODE, drained.name()).isOk()).isTrue();
        script.waitFor(
                "it to be removed", () -> script.memberOf(drained).state() == MemberState.REMOVED);
        assertAllKeysReadable(fourth);
    }

    private boolean isBalancedWith(SimHost joined) {
        return slotsOn(joined) > 0
                && script.cluster().coordinators().slotsToMove() == 0
                && script.cluster().replicas().firstOutOfSyncSlot() < 0;
    }

    /** Kills the source, the target, and the other replicas in turn, each during the migration. */
    @Test
    void a_node_crash_only_delays_the_migration() {
        SimHost fourth = script.cluster().addNode();
        for (int round = 0; round < 4; round++) {
            SimHost victim = script.cluster().nodes().get(round);
            script.cluster().startNode(fourth, round == 0 ? StoreHealth.EMPTY : StoreHealth.INTACT);
            script.seconds(2.5 + 0.3 * round);
            script.cluster().kill(victim);
            script.seconds(1);
            if (victim != fourth) {
                script.cluster().startNode(victim, StoreHealth.INTACT);
                script.cluster().kill(fourth);
            }
            script.seconds(1);
        }
        script.cluster().startNode(fourth, StoreHealth.INTACT);
        script.waitFor("the rebalance to finish", () -> isBalancedWith(fourth));
        assertAllKeysReadable(replicas.get(0));
    }

    @Test
    void a_node_that_cannot_be_spared_is_not_drained() {
        Reply refusal = ask(Verb.DRAIN, replicas.get(0).name());
        assertThat(refusal.isError()).isTrue();
        assertThat(refusal.text()).contains("2 nodes for 3 replicas", "kv set-replicas 2");
        assertThat(script.memberOf(replicas.get(0)).state()).isEqualTo(MemberState.UP);
    }

    @Test
    void the_replica_count_can_be_lowered_and_raised() {
        assertThat(ask(Verb.SET_REPLICAS, "2").isOk()).isTrue();
        script.waitFor(
                "two replicas per slot",
                () -> isBalanced() && replicaTotal() == 2L * script.slotCount());
        assertAllKeysReadable(replicas.get(0));
        assertThat(ask(Verb.SET_REPLICAS, "3").isOk()).isTrue();
        script.waitFor(
                "three replicas per slot",
                () -> isBalanced() && replicaTotal() == 3L * script.slotCount());
        assertAllKeysReadable(replicas.get(1));
    }

    @Test
    void a_raised_epoch_raises_the_terms_of_all_slots_and_moves_continue() {
        long wanted = 3_000_000_000L;
        assertThat(ask(Verb.RAISE_EPOCH, "many").isError()).isTrue();
        assertThat(ask(Verb.SET_REPLICAS, "2").isOk()).isTrue();
        assertThat(ask(Verb.RAISE_EPOCH, "" + wanted).longField("epoch", 0)).isEqualTo(wanted);
        assertThat(script.cluster().view().assignedSlots())
                .allMatch(assigned -> assigned.assignment().term() >= wanted);
        script.waitFor(
                "two replicas per slot",
                () -> isBalanced() && replicaTotal() == 2L * script.slotCount());
        assertAllKeysReadable(replicas.get(0));
    }

    private long replicaTotal() {
        return script.cluster().nodes().stream().mapToLong(this::slotsOn).sum();
    }

    @Test
    void moves_can_be_paused_and_cancelled() {
        assertThat(rebalance("PAUSE").isOk()).isTrue();
        SimHost fourth = script.cluster().addNode();
        script.cluster().startNode(fourth, StoreHealth.EMPTY);
        script.seconds(10);
        assertThat(slotsOn(fourth)).isZero();
        Reply slow = script.call(
                script.cluster().coordinators().first(),
                Request.builder(Verb.REBALANCE)
                        .option(Option.THROTTLE, 100)
                        .argument("RESUME")
                        .build());
        assertThat(slow.isOk()).isTrue();
        script.waitFor("something to move", () -> slotsOn(fourth) > 0);
        assertThat(isBalanced()).isFalse();
        assertThat(rebalance("CANCEL").isOk()).isTrue();
        script.seconds(5);
        long slotsAfterCancel = slotsOn(fourth);
        assertThat(script.cluster().replicas().firstOutOfSyncSlot()).isNegative();
        script.seconds(5);
        assertThat(slotsOn(fourth)).isEqualTo(slotsAfterCancel);
        assertAllKeysReadable(fourth);
    }

    /**
     * Returns the nodes that were in one earlier replica set of this key's slot, and are no longer in the current one.
     */
    private List<SimHost> formerReplicas(String key) {
        Assignment assignment = Objects.requireNonNull(
                script.cluster().view().assignment(Slots.of(key.getBytes(StandardCharsets.UTF_8))));
        return assignment.priorReplicaSets().stream()
                .map(prior -> script.cluster().nodes().stream()
                        .filter(node -> Disk.nodes(prior.voters()).contains(node.name()))
                        .filter(node -> assignment.voter(node.name()) == null)
                        .toList())
                .filter(former -> former.size() > 1)
                .findFirst()
                .orElse(List.of());
    }

    /**
     * The rebuild finds only a view, which lists the earlier replica sets but does not show that their data has moved.
     */
    @Test
    @Tag("slow")
    void a_rebuilt_coordinator_does_not_wait_for_former_replicas() {
        script.cluster().startNode(script.cluster().addNode(), StoreHealth.EMPTY);
        SimHost fifth = script.cluster().addNode();
        script.cluster().startNode(fifth, StoreHealth.EMPTY);
        script.waitFor("the rebalance to finish", () -> isBalancedWith(fifth));
        String key = keys.stream()
                .filter(candidate -> !formerReplicas(candidate).isEmpty())
                .findFirst()
                .orElseThrow();
        List<SimHost> former = formerReplicas(key);
        for (SimHost node : former) {
            script.cluster().kill(node);
            script.cluster().disks().wipe(node);
            script.cluster().startNode(node, StoreHealth.EMPTY);
            script.seconds(5);
            script.waitFor("the wiped node to be resynced", () -> isBalancedWith(fifth));
        }
        assertThat(formerReplicas(key)).isEqualTo(former);
        SimHost primary = script.primaryOf(key);
        script.cluster().coordinators().kill();
        script.cluster().kill(primary);
        script.cluster().coordinators().rebuild();
        script.cluster().startNode(primary, StoreHealth.INTACT);
        script.waitFor("every key to be served", () -> isBalancedWith(fifth));
        assertAllKeysReadable(fifth);
    }
}
