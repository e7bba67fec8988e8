package io.ringkv.coordinator.core.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.placement.InitialPlacement;
import io.ringkv.hashing.RingMember;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Four nodes, three replicas. */
public class RingMembershipTest {
    private static final long SECOND = 1_000_000_000L;

    private final Cluster cluster = Cluster.formed(3, 4);
    private final RingMembership ringMembership = ringMembership(false);

    private RingMembership ringMembership(boolean manualMoves) {
        return new RingMembership(
                config(manualMoves), cluster.metadata, cluster.nodeStates, cluster.moves);
    }

    public static CoordinatorConfig config(boolean manualMoves) {
        return new CoordinatorConfig(
                Cluster.ID,
                "",
                3,
                20,
                2 * SECOND,
                3 * SECOND,
                60 * SECOND,
                600 * SECOND,
                manualMoves,
                "",
                0,
                SlotSet.ALL,
                Colocation.OFF,
                CrossSlot.STRICT);
    }

    private List<String> idsOnRing() {
        return cluster.metadata.target().members().stream().map(RingMember::id).toList();
    }

    /** Applies the coordinator's automatic ring updates over this period, polling twice a second. */
    private void runRingUpdates(double from, double to) {
        for (double at = from; at <= to; at += 0.5) {
            List<MetadataRecord> records = ringMembership.updateRing((long) (at * SECOND));
            if (!records.isEmpty()) {
                cluster.apply(records);
            }
        }
    }

    private void apply(Decision decision) {
        assertThat(decision.reply().isOk()).isTrue();
        cluster.apply(decision.records());
    }

    @Test
    void new_nodes_enter_the_ring_once_no_node_has_joined_for_a_while() {
        runRingUpdates(0, 5);
        cluster.join("n5");
        runRingUpdates(5.5, 6.5);
        cluster.join("n6");
        runRingUpdates(7, 8.5);
        assertThat(idsOnRing()).containsExactly("n1", "n2", "n3", "n4");
        runRingUpdates(9, 10);
        assertThat(idsOnRing()).containsExactly("n1", "n2", "n3", "n4", "n5", "n6");
    }

    @Test
    void with_manual_moves_no_node_enters_the_ring_automatically() {
        cluster.join("n5");
        RingMembership manual = ringMembership(true);
        for (int at = 0; at < 10; at++) {
            assertThat(manual.updateRing(at * SECOND)).isEmpty();
        }
        assertThat(manual.ringMembers(10 * SECOND)).extracting(RingMember::id).contains("n5");
    }

    @Test
    void a_node_that_is_down_too_long_leaves_the_ring_and_reenters_when_it_is_back() {
        runRingUpdates(0, 5);
        cluster.apply(cluster.membership.down("n4"));
        runRingUpdates(10, 609);
        assertThat(idsOnRing()).contains("n4");
        runRingUpdates(609.5, 615);
        assertThat(idsOnRing()).containsExactly("n1", "n2", "n3");
        cluster.apply(cluster.membership.up("n4"));
        runRingUpdates(620, 625);
        assertThat(idsOnRing()).contains("n4");
    }

    @Test
    void a_down_node_stays_in_the_ring_if_no_node_can_replace_it() {
        cluster.apply(cluster.membership.down("n4"));
        cluster.apply(cluster.membership.down("n3"));
        runRingUpdates(0, 700);
        assertThat(idsOnRing()).containsExactly("n1", "n2", "n3", "n4");
    }

    @Test
    void a_draining_node_leaves_the_ring_and_stays_a_member_across_restarts() {
        apply(ringMembership.drain(0, "n2"));
        assertThat(idsOnRing()).containsExactly("n1", "n3", "n4");
        assertThat(cluster.state("n2")).isEqualTo(MemberState.DRAINING);
        cluster.apply(cluster.membership.down("n2"));
        cluster.apply(cluster.membership.up("n2"));
        assertThat(cluster.state("n2")).isEqualTo(MemberState.DRAINING);
        runRingUpdates(0, 20);
        assertThat(idsOnRing()).doesNotContain("n2");
        apply(ringMembership.cancelLeaving("n2"));
        assertThat(cluster.state("n2")).isEqualTo(MemberState.UP);
        runRingUpdates(20, 25);
        assertThat(idsOnRing()).contains("n2");
        assertThat(ringMembership.cancelLeaving("n2").reply().text()).contains("is not leaving");
    }

    @Test
    void a_late_removal_does_not_affect_a_node_that_rejoined_with_another_disk() {
        String disk = cluster.view().member("n2").dataId();
        Decision late = ringMembership.remove(0, "n2", disk + "-before");
        assertThat(late.records()).isEmpty();
        assertThat(late.reply().text()).contains("has joined again with another disk");
        assertThat(ringMembership.remove(0, "n2", disk).records()).isNotEmpty();
    }

    @Test
    void a_leaving_node_is_removed_once_no_replica_set_needs_it() {
        apply(ringMembership.remove(0, "n2", null));
        runRingUpdates(0, 5);
        assertThat(cluster.state("n2")).isEqualTo(MemberState.DRAINING);
        cluster.join("n5");
        cluster.apply(List.of(InitialPlacement.assign(
                cluster.view(),
                cluster.view().members().stream()
                        .filter(member -> !member.id().equals("n2"))
                        .toList(),
                SlotSet.ALL,
                false)));
        runRingUpdates(5, 6);
        assertThat(cluster.state("n2"))
                .as("a term recovery may still need it")
                .isEqualTo(MemberState.DRAINING);
        cluster.activateAllTerms();
        runRingUpdates(6, 7);
        assertThat(cluster.state("n2")).isEqualTo(MemberState.REMOVED);
        assertThat(cluster.metadata.target().leaving()).isEmpty();
        assertThat(ringMembership.remove(0, "n2", null).reply().isOk()).isTrue();
    }

    @Test
    void a_node_cannot_leave_if_too_few_would_remain() {
        apply(ringMembership.drain(0, "n1"));
        Decision refused = ringMembership.drain(0, "n2");
        assertThat(refused.records()).isEmpty();
        assertThat(refused.reply().text()).contains("2 nodes for 3 replicas", "kv set-replicas 2");
        assertThat(ringMembership.remove(0, "n9", null).reply().text())
                .contains("there is no node n9");
    }

    @Test
    void a_node_that_has_just_joined_takes_the_place_of_one_that_leaves() {
        Cluster two = Cluster.formed(1, 1);
        two.activateAllTerms();
        two.join("n2");
        RingMembership newCluster =
                new RingMembership(config(false), two.metadata, two.nodeStates, two.moves);
        two.apply(newCluster.drain(0, "n1").records());
        assertThat(two.metadata.target().members())
                .extracting(RingMember::id)
                .containsExactly("n2");
        assertThat(newCluster.drain(0, "n2").records())
                .as("the last node cannot be drained")
                .isEmpty();
        two.apply(two.moves.next());
        assertThat(two.assignment(0).next()).extracting(Disk::node).containsExactly("n2");
    }

    @Test
    void with_manual_moves_a_node_outside_the_ring_is_no_replacement() {
        cluster.join("n5");
        RingMembership manual = ringMembership(true);
        assertThat(manual.setReplicas(0, "5").reply().text())
                .contains("4 are UP", "kv rebalance start");
        apply(manual.drain(0, "n1"));
        assertThat(manual.drain(0, "n2").reply().text())
                .contains("2 nodes for 3 replicas", "kv rebalance start");
        apply(manual.cancelLeaving("n1"));
        assertThat(idsOnRing()).contains("n1");
    }

    @Test
    void there_are_no_more_replicas_than_nodes() {
        assertThat(ringMembership.setReplicas(0, "5").reply().text()).contains("4 are UP");
        assertThat(ringMembership.setReplicas(0, "0").reply().text()).contains("1 to 7");
        assertThat(ringMembership.setReplicas(0, "two").reply().isError()).isTrue();
        apply(ringMembership.setReplicas(0, "2"));
        assertThat(cluster.view().replicas()).isEqualTo(2);
    }

    @Test
    void before_the_cluster_has_formed_nobody_leaves_it() {
        Cluster newCluster = Cluster.created(3);
        newCluster.join("n1");
        RingMembership early = new RingMembership(
                config(false), newCluster.metadata, newCluster.nodeStates, newCluster.moves);
        for (Decision decision : List.of(early.drain(0, "n1"), early.remove(0, "n1", null))) {
            assertThat(decision.records()).isEmpty();
            assertThat(decision.reply().text()).contains("has not formed yet");
        }
    }

    @Test
    void a_flapping_new_node_does_not_keep_others_out_of_the_ring() {
        runRingUpdates(0, 5);
        cluster.join("n5");
        cluster.join("n6");
        for (int at = 6; at < 30; at++) {
            cluster.apply(
                    at % 2 == 0 ? cluster.membership.down("n5") : cluster.membership.up("n5"));
            runRingUpdates(at, at + 0.5);
        }
        assertThat(idsOnRing()).contains("n6");
    }

    @Test
    void reducing_replicas_excludes_a_down_node_until_it_is_back() {
        cluster.apply(cluster.membership.down("n4"));
        apply(ringMembership.setReplicas(SECOND, "2"));
        assertThat(idsOnRing()).containsExactly("n1", "n2", "n3");
        cluster.apply(cluster.membership.up("n4"));
        runRingUpdates(2, 5);
        assertThat(idsOnRing()).contains("n4");
    }

    @Test
    void a_node_that_is_being_removed_cannot_be_drained() {
        apply(ringMembership.remove(SECOND, "n4", null));
        Decision drain = ringMembership.drain(SECOND, "n4");
        assertThat(drain.records()).isEmpty();
        assertThat(drain.reply().text()).contains("n4 is being removed", "--cancel");
    }

    @Test
    void repeating_the_command_excludes_a_node_that_failed_while_replicas_were_dropped() {
        apply(ringMembership.setReplicas(SECOND, "2"));
        cluster.apply(cluster.membership.down("n4"));
        apply(ringMembership.setReplicas(2 * SECOND, "2"));
        assertThat(idsOnRing()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void with_manual_moves_a_down_node_stays_in_the_ring() {
        cluster.apply(cluster.membership.down("n4"));
        apply(ringMembership(true).setReplicas(SECOND, "2"));
        assertThat(idsOnRing()).contains("n4");
    }
}
