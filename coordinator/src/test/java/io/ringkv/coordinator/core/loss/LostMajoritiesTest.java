package io.ringkv.coordinator.core.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.status.BlockedRecoveries;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

@Tag("thorough")
class LostMajoritiesTest {
    private static final Disk N1 = new Disk("n1", "d1");
    private static final Disk N3 = new Disk("n3", "d3");

    private Cluster cluster = Cluster.formed(3, 3);
    private LostMajorities lost = new LostMajorities(cluster.metadata);
    private LossAcceptance acceptance =
            new LossAcceptance(cluster.metadata, cluster.nodeStates, lost);

    private void useCluster(Cluster other) {
        cluster = other;
        lost = new LostMajorities(cluster.metadata);
        acceptance = new LossAcceptance(cluster.metadata, cluster.nodeStates, lost);
    }

    private void rejoin(String id, long incarnation, String dataId) {
        cluster.apply(cluster.membership.down(id));
        cluster.register(Cluster.registration(id, incarnation, dataId).build(), false);
        cluster.connect(id);
        cluster.apply(cluster.membership.up(id));
    }

    private Reply accept() {
        return accept(cluster.view().epoch());
    }

    private Reply accept(long epoch) {
        Decision decision = acceptance.accept(
                Request.builder(Verb.ACCEPT_LOSS).argument("" + epoch).build());
        if (!decision.records().isEmpty()) {
            cluster.apply(decision.records());
        }
        return decision.reply();
    }

    @Test
    void one_lost_store_or_two_down_stores_are_not_a_lost_majority() {
        rejoin("n1", 11, "e1");
        cluster.apply(cluster.membership.down("n2"));
        assertThat(lost.slots().isEmpty()).isTrue();
        assertThat(lost.addedTo(Reply.ok()).items()).isEmpty();
        assertThat(accept().text()).contains("nothing to accept");
    }

    @Test
    void every_surviving_store_is_queried_until_a_term_is_active() {
        rejoin("n1", 11, "e1");
        rejoin("n2", 12, "e2");
        assertThat(lost.addedTo(Reply.ok()).items())
                .singleElement()
                .satisfies(reason ->
                        assertThat(reason.longField("slots", 0)).isEqualTo(SlotSet.SLOTS));
        assertThat(accept(cluster.view().epoch() - 1).text()).contains("the cluster has changed");
        assertThat(accept().field("slots")).isEqualTo("" + SlotSet.SLOTS);
        Assignment fresh = cluster.assignment(7);
        assertThat(fresh.primary()).isEqualTo("n3");
        assertThat(fresh.voters())
                .containsExactlyInAnyOrder(new Disk("n1", "e1"), new Disk("n2", "e2"), N3);
        assertThat(fresh.priorReplicaSets())
                .extracting(TermReplicaSet::voters)
                .containsExactly(List.of(N3));
        assertThat(fresh.forced()).isTrue();
        assertThat(cluster.metadata.loss().slots().size()).isEqualTo(SlotSet.SLOTS);
        assertThat(lost.slots().isEmpty()).isTrue();
        cluster.apply(cluster.membership.down("n3"));
        assertThat(BlockedRecoveries.of(cluster.metadata))
                .isEqualTo(new BlockedRecoveries(SlotSet.SLOTS, Set.of("n3")));
        assertThat(cluster.assignment(7).primary()).isNotEqualTo("n3");
        assertThat(cluster.assignment(7).priorReplicaSets())
                .extracting(TermReplicaSet::voters)
                .contains(List.of(N3));
    }

    @Test
    void a_surviving_store_that_is_down_is_not_skipped() {
        rejoin("n2", 12, "e2");
        rejoin("n3", 13, "e3");
        cluster.apply(cluster.membership.down("n1"));
        assertThat(accept().text()).contains("n1 may still have", "start it first");
        cluster.register(Cluster.registration("n1", 21, "d1").build(), false);
        cluster.connect("n1");
        cluster.apply(cluster.membership.up("n1"));
        assertThat(accept().isOk()).isTrue();
        assertThat(cluster.assignment(7).priorReplicaSets())
                .extracting(TermReplicaSet::voters)
                .containsExactly(List.of(N1));
    }

    @Test
    void replica_sets_before_the_active_term_do_not_count() {
        rejoin("n1", 11, "e1");
        SlotSet all = cluster.slotsWhere(a -> true);
        List<Disk> replaced = cluster.assignment(7).voters().stream()
                .map(voter -> voter.node().equals("n1") ? new Disk("n1", "e1") : voter)
                .toList();
        cluster.apply(List.of(new MetadataRecord.SlotsAssigned(
                List.of(new MetadataRecord.SlotsAssigned.ReplicaSetSlots(replaced, "n3", all)))));
        cluster.apply(List.of(new MetadataRecord.TermsActive(
                List.of(new SlotTerms.Entry(cluster.assignment(7).term(), all)))));
        rejoin("n2", 12, "e2");
        assertThat(lost.slots().isEmpty()).isTrue();
    }

    @Test
    void
            a_store_of_a_prior_replica_set_leads_again_if_the_next_set_was_lost_before_its_activation() {
        useCluster(Cluster.formed(1, 2));
        cluster.activateAllTerms();
        SlotSet moved = cluster.primariesOf("n1");
        cluster.apply(List.of(new MetadataRecord.SlotsAssigned(
                List.of(new MetadataRecord.SlotsAssigned.ReplicaSetSlots(
                        List.of(new Disk("n2", "d2")), "n2", moved)))));
        rejoin("n2", 12, "e2");
        assertThat(lost.slots().size()).isEqualTo(SlotSet.SLOTS);
        assertThat(accept().isOk()).isTrue();
        moved.forEach(slot -> {
            assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
            assertThat(cluster.assignment(slot).voters()).containsExactly(N1);
        });
        assertThat(cluster.primariesOf("n2")).isEqualTo(SlotSet.ALL.without(moved));
    }

    @Test
    void an_operator_can_accept_the_loss_again_when_the_last_store_is_lost_too() {
        rejoin("n1", 11, "e1");
        rejoin("n2", 12, "e2");
        accept();
        rejoin("n3", 13, "e3");
        assertThat(BlockedRecoveries.of(cluster.metadata))
                .as("n3 is back with a new disk, so starting a node cannot unblock the recovery")
                .isEqualTo(new BlockedRecoveries(SlotSet.SLOTS, Set.of()));
        assertThat(lost.slots().size()).isEqualTo(SlotSet.SLOTS);
        assertThat(accept().isOk()).isTrue();
        assertThat(cluster.assignment(7).priorReplicaSets())
                .extracting(TermReplicaSet::voters)
                .doesNotContain(List.of(N3))
                .containsExactlyInAnyOrder(
                        List.of(new Disk("n1", "e1")), List.of(new Disk("n2", "e2")));
    }
}
