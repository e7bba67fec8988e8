package io.ringkv.coordinator.core.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.placement.PlacedSlots;
import io.ringkv.coordinator.core.placement.PlacementSummary;
import io.ringkv.hashing.RingMember;
import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The plan of a change is computed from the same decision that would apply it. Four nodes, three replicas. */
class RebalanceTest {
    private final Cluster cluster = Cluster.formed(3, 4);
    private final RingMembership ringMembership = new RingMembership(
            RingMembershipTest.config(false), cluster.metadata, cluster.nodeStates, cluster.moves);
    private final Rebalance rebalance = new Rebalance(
            cluster.metadata,
            cluster.nodeStates,
            cluster.moves,
            new Colocator(cluster.metadata, cluster.nodeStates, cluster.moves, event -> {}),
            ringMembership,
            () -> 0);

    private Reply planned(Decision decision) {
        long version = cluster.metadata.version();
        Decision planned = rebalance.planned(decision);
        assertThat(planned.records()).isEmpty();
        assertThat(cluster.metadata.version()).isEqualTo(version);
        return planned.reply();
    }

    private static long outgoingSlots(Reply plan, String node) {
        return plan.items().stream()
                .filter(item -> item.word(1).equals(node))
                .mapToLong((Item item) -> item.longField("goes", -1))
                .sum();
    }

    @Test
    void a_drain_moves_the_nodes_slots_and_still_tolerates_one_failure() {
        Reply plan = planned(ringMembership.drain(0, "n4"));
        assertThat(outgoingSlots(plan, "n4"))
                .isEqualTo(plan.longField("copies", -1))
                .isGreaterThan(10_000);
        assertThat(plan.longField("survives", -1)).isEqualTo(1);
        assertThat(Double.parseDouble(String.valueOf(plan.field("balance")))).isBetween(1.0, 1.11);
    }

    @Test
    void the_bytes_are_those_of_the_slots_that_move() {
        View view = cluster.view();
        int moves = SlotSet.ALL.firstMatching(slot -> has(view, slot, "n4"));
        int stays = SlotSet.ALL.firstMatching(slot -> !has(view, slot, "n4"));
        long[] sizes = new long[SlotSet.SLOTS];
        sizes[moves] = 3_000_000_000L;
        sizes[stays] = 100;
        cluster.nodeStates.of(view.assignment(moves).primary()).sizes =
                SlotSizes.decode(SlotSizes.encode(sizes));
        sizes[moves] = 7;
        cluster.nodeStates.of("n9, which is gone").sizes =
                SlotSizes.decode(SlotSizes.encode(sizes));
        assertThat(planned(ringMembership.drain(0, "n4")).longField("bytes", -1))
                .isEqualTo(3_000_000_000L);
    }

    private static boolean has(View view, int slot, String node) {
        return Disk.nodes(view.assignment(slot).voters()).contains(node);
    }

    @Test
    void fewer_replicas_move_almost_nothing_and_tolerate_no_failure() {
        Reply plan = planned(ringMembership.setReplicas(0, "2"));
        assertThat(plan.longField("copies", -1)).isBetween(0L, 2_000L);
        assertThat(outgoingSlots(plan, "n1")).isPositive();
        assertThat(plan.longField("survives", -1)).isZero();
    }

    @Test
    void a_down_node_reduces_the_tolerated_failures() {
        Request plan = Request.builder(Verb.REBALANCE).argument("PLAN").build();
        assertThat(rebalance.decide(plan).reply().longField("survives", -1)).isEqualTo(1);
        cluster.apply(cluster.membership.down("n1"));
        assertThat(rebalance.decide(plan).reply().longField("survives", -1)).isZero();
    }

    @Test
    void the_plan_of_a_refused_change_is_refused_too() {
        assertThat(planned(ringMembership.setReplicas(0, "5")).isError()).isTrue();
        assertThat(planned(ringMembership.drain(0, "n9")).text()).contains("there is no node n9");
    }

    private Reply whatIf(Option option, String value, String action) {
        return rebalance
                .decide(Request.builder(Verb.REBALANCE)
                        .option(Option.NODE, "n4")
                        .option(option, value)
                        .argument(action)
                        .build())
                .reply();
    }

    private static long plannedPrimaries(Reply plan, String node) {
        return plan.items().stream()
                .filter(item -> item.word(1).equals(node))
                .mapToLong(item -> item.longField("primaries-then", -1))
                .sum();
    }

    @Test
    void another_weight_or_zone_can_be_planned_but_is_set_on_the_node_itself() {
        Reply heavier = whatIf(Option.WEIGHT, "2", "PLAN");
        assertThat((double) plannedPrimaries(heavier, "n4") / plannedPrimaries(heavier, "n1"))
                .isBetween(1.7, 2.3);
        assertThat(heavier.longField("copies", -1)).isPositive();
        assertThat(Double.parseDouble(String.valueOf(heavier.field("balance"))))
                .isBetween(1.0, 1.15);
        // The other nodes have no zone, and each counts as a zone of its own.
        assertThat(whatIf(Option.ZONE, "b", "PLAN").longField("copies", -1)).isZero();
        assertThat(whatIf(Option.WEIGHT, "0", "PLAN").text()).contains("1 to 1000");
        assertThat(whatIf(Option.WEIGHT, "2", "START").text())
                .contains("given to a node when it starts");
        Request withoutNode = Request.builder(Verb.REBALANCE)
                .option(Option.WEIGHT, 2)
                .argument("PLAN")
                .build();
        assertThat(rebalance.decide(withoutNode).reply().text()).contains("names the node");
    }

    @Test
    void replicas_that_share_a_zone_are_counted_when_there_are_several_zones() {
        List<RingMember> uneven = List.of(
                new RingMember("n1", 1, "a"),
                new RingMember("n2", 1, "a"),
                new RingMember("n3", 1, "b"));
        Reply two = new PlacementSummary(
                        uneven, PlacedSlots.compute(uneven, 2, 50, false), node -> false)
                .addedTo(Reply.ok());
        assertThat(two.longField("survives", -1)).isZero();
        long shared = PlacedSlots.compute(uneven, 2, 50, false).all().entrySet().stream()
                .filter(entry -> !entry.getKey().contains("n3"))
                .mapToLong(entry -> entry.getValue().size())
                .sum();
        assertThat(two.longField("same-zone", -1)).isEqualTo(shared);
    }

    private Decision colocate(String mode, String action) {
        return rebalance.decide(Request.builder(Verb.REBALANCE)
                .option(Option.COLOCATE, mode)
                .argument(action)
                .build());
    }

    @Test
    void colocation_needs_a_known_mode_and_plan_or_start() {

        assertThat(colocate("yes", "START").reply().toString()).contains("auto, on and off");
        assertThat(colocate("on", "PAUSE").reply().toString()).contains("PLAN and START");
        assertThat(colocate("on", "PLAN").reply().longField("copies", 0)).isPositive();

        cluster.apply(colocate("ON", "START").records());
        cluster.apply(colocate("auto", "START").records());
        assertThat(cluster.metadata.target().colocation().state()).isEqualTo(Colocation.State.KEPT);
    }
}
