package io.ringkv.coordinator.core.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.hashing.RingMember;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Three nodes hold all slots, a fourth is added to the target ring, and the number of concurrent moves is limited. */
@Tag("thorough")
class MoveLimiterTest {
    private static final Disk N4 = new Disk("n4", "d4");

    private final Cluster cluster = Cluster.formed(3, 3);

    @BeforeEach
    void add_a_fourth_node_to_the_ring() {
        cluster.activateAllTerms();
        cluster.join("n4");
        cluster.addMembersToTarget();
    }

    private void promoteAll() {
        for (View.AssignedSlots assigned : cluster.view().assignedSlots()) {
            Assignment assignment = assigned.assignment();
            if (!assignment.next().isEmpty()) {
                var entry = new SlotTerms.Entry(assignment.term(), assigned.slots());
                cluster.apply(cluster.moves
                        .promote(
                                assignment.primary(),
                                assignment.primaryIncarnation(),
                                List.of(entry))
                        .records());
            }
        }
    }

    @Test
    void moves_start_up_to_the_limit_and_refill_when_half_of_a_primarys_are_done() {
        Moves limitedMoves =
                new Moves(cluster.metadata, cluster.nodeStates, new MoveLimiter(90, 90));
        cluster.apply(limitedMoves.next());
        assertThat(cluster.moving().size()).isEqualTo(90);
        SlotSet first = cluster.moving()
                .intersection(cluster.slotsWhere(a -> a.primary().equals("n1")));
        assertThat(first.size()).isEqualTo(30);
        int[] left = {30};
        first.forEach(slot -> {
            if (left[0] > 16) {
                cluster.apply(cluster.promote(slot).records());
                left[0]--;
            }
        });
        cluster.activateAllTerms();
        assertThat(limitedMoves.next()).isEmpty();
        cluster.apply(
                cluster.promote(first.intersection(cluster.moving()).first()).records());
        cluster.activateAllTerms();
        cluster.apply(limitedMoves.next());
        assertThat(cluster.moving().size()).isEqualTo(90);
    }

    @Test
    void the_limit_is_lower_until_a_new_node_has_some_slots() {
        Moves limitedMoves =
                new Moves(cluster.metadata, cluster.nodeStates, new MoveLimiter(3_000, 900));
        for (int atOnce : new int[] {900, 900, 3_000}) {
            cluster.apply(limitedMoves.next());
            assertThat(cluster.moving().size()).isEqualTo(atOnce);
            promoteAll();
            cluster.activateAllTerms();
        }
    }

    @Test
    void a_node_with_another_disk_is_new() {
        Cluster three = Cluster.formed(3, 3);
        three.register(Cluster.registration("n1", 11, "new").build(), false);
        three.apply(three.membership.up("n1"));
        three.activateAllTerms();
        Moves limitedMoves =
                new Moves(three.metadata, three.nodeStates, new MoveLimiter(3_000, 900));
        three.apply(limitedMoves.next());
        assertThat(three.slotsWhere(a -> !a.next().isEmpty()).size()).isEqualTo(900);
    }

    @Test
    void more_slots_may_drop_replicas_at_once_than_may_gain_them() {
        cluster.reduceToTwoReplicas();
        Moves limitedMoves =
                new Moves(cluster.metadata, cluster.nodeStates, new MoveLimiter(90, 90));
        cluster.apply(limitedMoves.next());
        assertThat(cluster.moving().size()).isEqualTo(90);
        assertThat(cluster.slotsWhere(a -> !a.next().isEmpty()).size()).isEqualTo(90 + 4_098);
    }

    @Test
    void moves_to_a_down_node_do_not_count_against_the_limit() {
        Moves limitedMoves =
                new Moves(cluster.metadata, cluster.nodeStates, new MoveLimiter(90, 90));
        cluster.apply(limitedMoves.next());
        cluster.apply(cluster.membership.down("n4"));
        cluster.join("n5");
        cluster.addMembersToTarget();
        cluster.apply(limitedMoves.next());
        assertThat(cluster.slotsWhere(a ->
                        a.learners().stream().anyMatch(voter -> voter.node().equals("n5"))))
                .matches(slots -> slots.size() >= 50);
    }

    @Test
    void moves_to_a_node_with_a_full_disk_do_not_count_against_the_limit() {
        Moves limitedMoves =
                new Moves(cluster.metadata, cluster.nodeStates, new MoveLimiter(90, 90));
        cluster.apply(limitedMoves.next());
        cluster.nodeStates.of("n4").unhealthyReason = "disk-full";
        cluster.join("n5");
        cluster.addMembersToTarget();
        cluster.apply(limitedMoves.next());
        assertThat(cluster.slotsWhere(a ->
                        a.learners().stream().anyMatch(voter -> voter.node().equals("n5"))))
                .matches(slots -> !slots.isEmpty());
    }

    /** That primary may be the only node that cannot reach the learner. */
    @Test
    void stuck_moves_of_one_primary_do_not_block_other_primaries() {
        Moves limitedMoves =
                new Moves(cluster.metadata, cluster.nodeStates, new MoveLimiter(90, 90));
        for (int i = 0; i < 10; i++) {
            cluster.apply(limitedMoves.next());
            SlotSet ofN1 = cluster.slotsWhere(a -> a.primary().equals("n1"));
            cluster.moving()
                    .without(ofN1)
                    .forEach(slot -> cluster.apply(cluster.promote(slot).records()));
            cluster.activateAllTerms();
        }
        assertThat(cluster.slotsWhere(a -> a.voters().contains(N4)).size()).isGreaterThan(300);
    }

    @Test
    void slots_whose_primary_is_down_do_not_count_against_the_limit() {
        Cluster single = Cluster.formed(1, 4);
        single.activateAllTerms();
        single.apply(single.membership.down("n1"));
        Target target = single.metadata.target();
        List<RingMember> stay = target.members().stream()
                .filter(member -> member.id().equals("n3") || member.id().equals("n4"))
                .toList();
        single.apply(List.of(new MetadataRecord.TargetSet(target.withMembers(stay))));
        single.apply(new Moves(single.metadata, single.nodeStates, new MoveLimiter(90, 90)).next());
        SlotSet moving = single.slotsWhere(a -> !a.next().isEmpty());
        assertThat(moving.size()).isEqualTo(90);
        assertThat(moving.intersection(single.primariesOf("n1")).isEmpty()).isTrue();
    }
}
