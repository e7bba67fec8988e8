package io.ringkv.coordinator.core.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The choice of a new primary for a slot whose voters are n1, n2 and n3, in this order. */
class PrimarySelectorTest {
    private final Cluster cluster = Cluster.formed(3, 4);
    private final PrimarySelector selector = new PrimarySelector(cluster.nodeStates);
    private int slot;

    @BeforeEach
    void a_slot_of_the_first_three() {
        slot = cluster.slotOf("n1", "n2", "n3");
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
    }

    private String successorOf(String failedNode) {
        List<MetadataRecord> records = selector.failOver(cluster.view(), failedNode);
        if (!records.isEmpty()) {
            cluster.apply(records);
        }
        return cluster.assignment(slot).primary();
    }

    @Test
    void the_next_voter_in_ring_order_becomes_primary() {
        assertThat(successorOf("n1")).isEqualTo("n2");
    }

    @Test
    void a_voter_that_lags_in_the_slot_is_skipped() {
        cluster.nodeStates.of("n2").laggingSlots = SlotSet.parse(Integer.toString(slot));
        assertThat(successorOf("n1")).isEqualTo("n3");
    }

    @Test
    void a_voter_that_lags_in_other_slots_is_not_skipped() {
        cluster.nodeStates.of("n2").laggingSlots =
                SlotSet.parse(Integer.toString((slot + 1) % SlotSet.SLOTS));
        assertThat(successorOf("n1")).isEqualTo("n2");
    }

    @Test
    void colocated_slots_all_go_to_the_voter_that_lags_least() {
        cluster.apply(List.of(new MetadataRecord.SlotsAssigned(
                List.of(new MetadataRecord.SlotsAssigned.ReplicaSetSlots(
                        cluster.assignment(slot).voters(), "n1", SlotSet.ALL)))));
        cluster.nodeStates.of("n2").laggingSlots = SlotSet.parse("0-9");
        cluster.nodeStates.of("n3").laggingSlots = SlotSet.parse("10");

        assertThat(successorOf("n1")).isEqualTo("n3");
        assertThat(ColocatedSlots.isComplete(cluster.view())).isTrue();
    }

    @Test
    void when_all_voters_lag_the_first_becomes_primary() {
        cluster.nodeStates.of("n2").laggingSlots = SlotSet.parse("0-16383");
        cluster.nodeStates.of("n3").laggingSlots = SlotSet.parse("0-16383");
        assertThat(successorOf("n1")).isEqualTo("n2");
    }

    @Test
    void a_down_voter_does_not_become_primary() {
        cluster.apply(cluster.membership.down("n2"));
        assertThat(successorOf("n1")).isEqualTo("n3");
    }

    @Test
    void a_voter_whose_disk_was_replaced_does_not_become_primary() {
        cluster.register(Cluster.registration("n2", 12, "new").build(), false);
        assertThat(successorOf("n1")).isEqualTo("n3");
    }

    @Test
    void a_suspect_store_becomes_primary_only_where_suspect_stores_are_accepted() {
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n2", true)));
        View view = cluster.view();
        List<MetadataRecord> accepted = selector.successors(
                view, this::slotsIfContainingTestSlot, (assignment, id) -> id.equals("n2"), true);
        assertThat(successorOf("n1")).isEqualTo("n3");
        cluster.apply(accepted);
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n2");
    }

    private SlotSet slotsIfContainingTestSlot(View.AssignedSlots assigned) {
        return assigned.slots().contains(slot) ? assigned.slots() : SlotSet.NONE;
    }

    @Test
    void a_slot_without_a_successor_keeps_its_primary_and_its_term() {
        long term = cluster.assignment(slot).term();
        cluster.apply(List.of(
                new MetadataRecord.SuspectStoreChanged("n2", true),
                new MetadataRecord.SuspectStoreChanged("n3", true)));
        cluster.nodeStates.of("n2").laggingSlots = SlotSet.ALL;
        cluster.nodeStates.of("n3").epoch = term - 1;
        assertThat(successorOf("n1")).isEqualTo("n1");
        assertThat(cluster.assignment(slot).term()).isEqualTo(term);
    }

    @Test
    void a_suspect_store_becomes_primary_of_slots_that_it_has_in_sync() {
        cluster.apply(List.of(
                new MetadataRecord.SuspectStoreChanged("n2", true),
                new MetadataRecord.SuspectStoreChanged("n3", true)));
        cluster.nodeStates.of("n2").laggingSlots = SlotSet.parse(Integer.toString(slot));
        assertThat(successorOf("n1")).isEqualTo("n3");
    }

    @Test
    void all_slots_of_a_node_fail_over_in_one_record_that_names_each_successor_once() {
        List<MetadataRecord> records = selector.failOver(cluster.view(), "n1");
        assertThat(records).hasSize(1);
        MetadataRecord.PrimariesChanged changed = (MetadataRecord.PrimariesChanged) records.get(0);
        assertThat(changed.newPrimaries())
                .extracting(MetadataRecord.PrimariesChanged.NewPrimary::node)
                .doesNotHaveDuplicates()
                .isSubsetOf("n2", "n3", "n4");
        int slots = changed.newPrimaries().stream()
                .mapToInt(successor -> successor.slots().size())
                .sum();
        assertThat(slots).isEqualTo(cluster.primariesOf("n1").size());
    }

    // ---- handoff by the primary

    private void handOff(String from, long incarnation, String successor, SlotSet slots) {
        List<MetadataRecord> records = selector.handOff(
                cluster.view(),
                from,
                incarnation,
                HandoffRequest.parse(
                        (successor + " " + slots).getBytes(StandardCharsets.US_ASCII)));
        if (!records.isEmpty()) {
            cluster.apply(records);
        }
    }

    private SlotSet testSlot() {
        return SlotSet.parse(Integer.toString(slot));
    }

    @Test
    void a_primary_hands_a_slot_off_to_the_voter_that_it_names() {
        handOff("n1", 1, "n3", testSlot());
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n3");
    }

    @Test
    void only_the_current_incarnation_of_the_primary_can_hand_a_slot_off() {
        handOff("n2", 2, "n3", testSlot());
        handOff("n1", 9, "n3", testSlot());
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
    }

    @Test
    void no_slot_is_handed_off_to_a_non_voter_or_a_down_or_unhealthy_node() {
        handOff("n1", 1, "n4", testSlot());
        cluster.nodeStates.of("n2").unhealthyReason = "leaving";
        handOff("n1", 1, "n2", testSlot());
        cluster.nodeStates.of("n3").stalled = true;
        handOff("n1", 1, "n3", testSlot());
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
    }

    @Test
    void a_handoff_applies_only_to_slots_where_the_target_is_a_voter() {
        handOff("n1", 1, "n2", SlotSet.parse("0-16383"));
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n2");
        assertThat(cluster.slotsWhere(a -> a.primary().equals("n2") && a.voter("n2") == null)
                        .isEmpty())
                .isTrue();
    }

    // ---- unhealthy nodes

    @Test
    void an_unhealthy_node_becomes_primary_only_as_a_last_resort() {
        cluster.nodeStates.of("n2").unhealthyReason = "disk-full";
        assertThat(successorOf("n1")).isEqualTo("n3");
        cluster.nodeStates.of("n1").unhealthyReason = "disk-full";
        assertThat(successorOf("n3")).isIn("n1", "n2");
    }

    @Test
    void the_slots_of_a_stalled_node_go_only_to_healthy_nodes() {
        cluster.nodeStates.of("n2").stalled = true;
        cluster.apply(selector.failOverToHealthy(cluster.view(), "n1"));
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n3");
        cluster.nodeStates.of("n1").stalled = true;
        assertThat(selector.failOverToHealthy(cluster.view(), "n3"))
                .allSatisfy(record -> assertThat(
                                ((MetadataRecord.PrimariesChanged) record).newPrimaries())
                        .extracting(MetadataRecord.PrimariesChanged.NewPrimary::node)
                        .containsOnly("n4"));
    }

    // ---- partitioned nodes

    /** Reported twice, since a single report may be transient. */
    private void connectedToAllBut(String node, String... others) {
        cluster.nodeStates.of(node).unconnectedPeers.report(List.of(others));
        cluster.nodeStates.of(node).unconnectedPeers.report(List.of(others));
    }

    private String primaryAfterPartitionFailover() {
        cluster.apply(selector.failOverPartitioned(cluster.view()));
        return cluster.assignment(slot).primary();
    }

    @Test
    void a_primary_without_a_majority_is_replaced_by_the_first_voter_that_has_one() {
        connectedToAllBut("n1", "n2", "n3");
        connectedToAllBut("n2", "n1", "n3");
        connectedToAllBut("n3");
        assertThat(primaryAfterPartitionFailover()).isEqualTo("n3");
        handOff("n3", 3, "n1", testSlot());
        assertThat(cluster.assignment(slot).primary())
                .as("no handoff to a partitioned node")
                .isEqualTo("n3");
        connectedToAllBut("n1");
        handOff("n3", 3, "n1", testSlot());
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
    }

    @Test
    void a_reregistered_node_gets_no_slot_before_it_reports_its_connectivity() {
        cluster.nodeStates.of("n2").unconnectedPeers.forget();
        handOff("n1", 1, "n2", testSlot());
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
        connectedToAllBut("n2");
        handOff("n1", 1, "n2", testSlot());
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n2");
    }

    @Test
    void a_primary_keeps_the_slots_for_which_it_reaches_a_majority() {
        connectedToAllBut("n1", "n2", "n4");
        connectedToAllBut("n2");
        connectedToAllBut("n3");
        connectedToAllBut("n4");
        assertThat(primaryAfterPartitionFailover()).isEqualTo("n1");
        assertThat(cluster.slotsWhere(a -> a.primary().equals("n1") && a.voter("n3") == null)
                        .isEmpty())
                .as("slots without a reachable majority have failed over")
                .isTrue();
    }

    @Test
    void a_primary_is_not_replaced_by_a_node_with_equal_or_unknown_connectivity() {
        connectedToAllBut("n1", "n2", "n3");
        cluster.nodeStates.of("n2").unconnectedPeers.forget();
        cluster.nodeStates.of("n3").unconnectedPeers.forget();
        assertThat(primaryAfterPartitionFailover()).isEqualTo("n1");
        connectedToAllBut("n2", "n1", "n3");
        connectedToAllBut("n3", "n1", "n2");
        assertThat(primaryAfterPartitionFailover()).isEqualTo("n1");
    }

    @Test
    void a_partitioned_node_becomes_primary_only_as_a_last_resort() {
        connectedToAllBut("n2", "n3");
        assertThat(successorOf("n1")).isEqualTo("n3");
        cluster.apply(cluster.membership.down("n1"));
        connectedToAllBut("n3", "n2");
        assertThat(successorOf("n3")).isEqualTo("n2");
    }
}
