package io.ringkv.coordinator.core.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

/** Three nodes hold all slots, and a fourth is added to the target ring. */
class MovesTest {
    private static final Disk N4 = new Disk("n4", "d4");

    private final Cluster cluster = Cluster.formed(3, 3);
    private final Moves moves = cluster.moves;

    @BeforeEach
    void add_a_fourth_node_to_the_ring() {
        cluster.activateAllTerms();
        cluster.join("n4");
        cluster.addMembersToTarget();
    }

    private void startMoves() {
        cluster.apply(moves.next());
    }

    private int aSlotThatN4Gets() {
        return cluster.slotsWhere(a -> a.learners().contains(N4)).first();
    }

    @Test
    void the_new_nodes_share_gets_a_pending_replica_set_once_and_in_the_same_term() {
        long term = cluster.assignment(0).term();
        startMoves();
        SlotSet learningSlots = cluster.slotsWhere(a -> a.learners().contains(N4));
        assertThat(learningSlots.size()).isBetween(11_000, 13_600);
        assertThat(cluster.slotsWhere(a -> a.term() == term)).isEqualTo(SlotSet.ALL);
        assertThat(cluster.slotsWhere(a -> a.voters().contains(N4)).isEmpty()).isTrue();
        assertThat(moves.next()).isEmpty();
    }

    @Test
    void no_replica_is_dropped_in_favour_of_a_down_node() {
        cluster.reduceToTwoReplicas();
        cluster.apply(cluster.membership.down("n1"));
        cluster.activateAllTerms();
        cluster.apply(moves.next());
        assertThat(cluster.slotsWhere(a ->
                                a.learners().isEmpty() && Disk.nodes(a.next()).contains("n1"))
                        .isEmpty())
                .isTrue();
    }

    @Test
    void while_moves_are_paused_no_term_begins_for_them() {
        startMoves();
        cluster.apply(List.of(new MetadataRecord.TargetSet(
                cluster.metadata.target().withMode(Target.Mode.PAUSED))));
        assertThat(cluster.promote(aSlotThatN4Gets()).reply().isError()).isTrue();
    }

    @Test
    void nothing_begins_before_the_last_change_is_active() {
        startMoves();
        int slot = aSlotThatN4Gets();
        cluster.apply(cluster.promote(slot).records());
        cluster.apply(List.of(new MetadataRecord.TargetSet(
                cluster.metadata.target().withLeaving("n4", Target.Leaving.DRAINS))));
        cluster.apply(moves.next());
        assertThat(cluster.assignment(slot).next()).isEmpty();
        cluster.activateAllTerms();
        cluster.apply(moves.next());
        assertThat(cluster.assignment(slot).next()).isNotEmpty().doesNotContain(N4);
    }

    @Test
    void only_the_primary_of_the_current_term_can_promote() {
        startMoves();
        int slot = aSlotThatN4Gets();
        Assignment before = cluster.assignment(slot);
        Decision notThePrimary = moves.promote(
                "n4", 4, List.of(new SlotTerms.Entry(before.term(), SlotSet.parse("" + slot))));
        assertThat(notThePrimary.reply().isError()).isTrue();
        cluster.apply(cluster.promote(slot).records());
        Assignment after = cluster.assignment(slot);
        assertThat(after.voters()).isEqualTo(before.next());
        assertThat(after.next()).isEmpty();
        assertThat(after.priorReplicaSets())
                .extracting(TermReplicaSet::voters)
                .containsExactly(before.voters());
        Decision late = moves.promote(
                before.primary(),
                before.primaryIncarnation(),
                List.of(new SlotTerms.Entry(before.term(), SlotSet.parse("" + slot))));
        assertThat(late.records())
                .as("a promotion for an older term is ignored")
                .isEmpty();
    }

    @Test
    void a_new_node_becomes_primary_at_once_only_where_it_is_the_preferred_primary() {
        startMoves();
        SlotSet preferred = cluster.slotsWhere(a -> a.next().indexOf(N4) == 0);
        cluster.nodeStates.of("n4").unhealthyReason = "disk-full";
        int slotWhileUnhealthy = preferred.first();
        cluster.apply(cluster.promote(slotWhileUnhealthy).records());
        assertThat(cluster.assignment(slotWhileUnhealthy).primary()).isNotEqualTo("n4");
        cluster.nodeStates.of("n4").unhealthyReason = null;
        int slotWhenHealthy =
                preferred.without(SlotSet.parse("" + slotWhileUnhealthy)).first();
        cluster.apply(cluster.promote(slotWhenHealthy).records());
        assertThat(cluster.assignment(slotWhenHealthy).primary()).isEqualTo("n4");
        int another = cluster.slotsWhere(
                        a -> a.next().indexOf(N4) > 0 && Disk.nodes(a.next()).contains(a.primary()))
                .first();
        String before = cluster.assignment(another).primary();
        cluster.apply(cluster.promote(another).records());
        assertThat(cluster.assignment(another).primary()).isEqualTo(before);
    }

    @Test
    void a_primary_that_leaves_the_replica_set_is_succeeded_by_a_healthy_voter() {
        startMoves();
        int slot = cluster.slotsWhere(a -> !a.next().isEmpty()
                        && a.next().stream().noneMatch(voter -> voter.node().equals(a.primary())))
                .first();
        cluster.nodeStates.of(cluster.assignment(slot).next().get(0).node()).unhealthyReason =
                "disk-full";
        cluster.apply(cluster.promote(slot).records());
        assertThat(cluster.assignment(slot).primary())
                .isEqualTo(cluster.assignment(slot).voters().get(1).node());
    }

    @Test
    void a_changed_target_aborts_the_move_in_a_new_term() {
        startMoves();
        int slot = aSlotThatN4Gets();
        Assignment before = cluster.assignment(slot);
        cluster.apply(List.of(new MetadataRecord.TargetSet(
                cluster.metadata.target().withLeaving("n4", Target.Leaving.DRAINS))));
        cluster.apply(moves.next());
        Assignment after = cluster.assignment(slot);
        assertThat(after.term()).isGreaterThan(before.term());
        assertThat(after.voters()).isEqualTo(before.voters());
        assertThat(cluster.moving().isEmpty()).isTrue();
    }

    @Test
    void a_move_is_aborted_under_a_primary_that_still_has_its_disk() {
        startMoves();
        int slot = cluster.slotsWhere(
                        a -> a.learners().contains(N4) && a.primary().equals("n1"))
                .first();
        cluster.register(Cluster.registration("n1", 11, "new").build(), false);
        cluster.apply(cluster.membership.up("n1"));
        cluster.apply(List.of(
                new MetadataRecord.MoveBegun(
                        List.of(N4, new Disk("n2", "d2"), new Disk("n3", "d3")),
                        SlotSet.parse("" + slot)),
                new MetadataRecord.TargetSet(
                        cluster.metadata.target().withLeaving("n4", Target.Leaving.DRAINS))));
        cluster.apply(moves.next());
        assertThat(cluster.assignment(slot).next()).isEmpty();
        assertThat(cluster.assignment(slot).primary()).isNotEqualTo("n1");
    }

    @Test
    void a_down_learner_is_waited_for() {
        startMoves();
        SlotSet before = cluster.moving();
        cluster.apply(cluster.membership.down("n4"));
        assertThat(moves.next()).isEmpty();
        assertThat(cluster.moving()).isEqualTo(before);
    }

    @Test
    void a_down_node_does_not_become_a_learner() {
        cluster.apply(cluster.membership.down("n4"));
        startMoves();
        assertThat(cluster.slotsWhere(a -> a.next().contains(N4)).isEmpty()).isTrue();
        cluster.apply(cluster.membership.up("n4"));
        startMoves();
        assertThat(cluster.slotsWhere(a -> a.next().contains(N4)).isEmpty()).isFalse();
    }

    @Test
    void no_move_starts_to_a_replica_set_without_a_live_majority() {
        cluster.apply(cluster.membership.down("n1"));
        cluster.apply(cluster.membership.down("n4"));
        cluster.activateAllTerms();
        cluster.apply(
                List.of(new MetadataRecord.TargetSet(cluster.metadata.target().withReplicas(2))));
        startMoves();
        SlotSet lost = cluster.slotsWhere(
                a -> a.next().size() == 2 && a.next().contains(new Disk("n1", "d1")));
        assertThat(lost.isEmpty())
                .as("a set of two that includes the down n1 has no live majority")
                .isTrue();
    }

    @Test
    void a_replica_set_that_has_lost_its_majority_meanwhile_is_not_promoted() {
        startMoves();
        int slot = aSlotThatN4Gets();
        Assignment assignment = cluster.assignment(slot);
        assignment.next().stream()
                .filter(voter -> !voter.node().equals(assignment.primary()))
                .forEach(voter -> cluster.apply(
                        List.of(new MetadataRecord.SuspectStoreChanged(voter.node(), true))));
        assertThat(cluster.promote(slot).records()).isEmpty();
    }

    @Test
    void pausing_starts_no_moves_and_cancelling_aborts_running_ones() {
        cluster.apply(List.of(new MetadataRecord.TargetSet(
                cluster.metadata.target().withMode(Target.Mode.PAUSED))));
        assertThat(moves.next()).isEmpty();
        cluster.apply(List.of(new MetadataRecord.TargetSet(
                cluster.metadata.target().withMode(Target.Mode.RUNNING))));
        startMoves();
        cluster.apply(List.of(new MetadataRecord.TargetSet(
                cluster.metadata.target().withMode(Target.Mode.CANCELLED))));
        cluster.apply(moves.next());
        assertThat(cluster.moving().isEmpty()).isTrue();
        assertThat(moves.next()).isEmpty();
    }

    @Test
    void a_node_with_a_new_disk_replaces_its_old_disk() {
        startMoves();
        cluster.register(Cluster.registration("n1", 11, "new").build(), false);
        cluster.apply(cluster.membership.up("n1"));
        cluster.activateAllTerms();
        cluster.apply(moves.next());
        cluster.activateAllTerms();
        cluster.apply(moves.next());
        Disk newDisk = new Disk("n1", "new");
        SlotSet pendingSlots = cluster.slotsWhere(a -> a.next().contains(newDisk));
        assertThat(pendingSlots.size()).isGreaterThan(10_000);
    }

    // ---- releasing moved slots

    private SlotSet released(Disk disk, int slot) {
        Reply reply = moves.release(
                disk,
                List.of(new SlotTerms.Entry(
                        cluster.assignment(slot).term(), SlotSet.parse("" + slot))));
        List<SlotTerms.Entry> terms = SlotTerms.decode(Objects.requireNonNull(reply.block()));
        return terms.isEmpty() ? SlotSet.NONE : terms.get(0).slots();
    }

    @Test
    void a_disk_may_drop_a_slot_once_the_term_without_it_is_active() {
        startMoves();
        int slot = aSlotThatN4Gets();
        Disk outgoing = cluster.assignment(slot).voters().stream()
                .filter(voter -> !cluster.assignment(slot).next().contains(voter))
                .findFirst()
                .orElseThrow();
        assertThat(released(outgoing, slot)).as("it is a voter").isEqualTo(SlotSet.NONE);
        cluster.apply(cluster.promote(slot).records());
        assertThat(released(outgoing, slot))
                .as("the term recovery may still need it")
                .isEqualTo(SlotSet.NONE);
        cluster.activateAllTerms();
        assertThat(released(outgoing, slot)).isEqualTo(SlotSet.parse("" + slot));
        assertThat(released(N4, slot)).isEqualTo(SlotSet.NONE);
        assertThat(moves.slotsNeeding("n4").isEmpty()).isFalse();
    }
}
