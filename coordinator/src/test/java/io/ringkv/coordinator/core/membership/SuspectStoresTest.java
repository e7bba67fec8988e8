package io.ringkv.coordinator.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Four nodes, three replicas; some nodes lose power. */
class SuspectStoresTest {
    private final Cluster cluster = Cluster.formed(3, 4);
    private final SuspectStores suspectStores = cluster.membership.suspectStores();

    private void markSuspect(String... ids) {
        for (String id : ids) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, true)));
        }
    }

    @Test
    void slots_are_suspect_while_their_replica_set_has_no_trusted_majority() {
        markSuspect("n1");
        assertThat(suspectStores.blockedSlots().isEmpty()).isTrue();
        markSuspect("n2");
        SlotSet both = cluster.slotsWhere(a -> a.voter("n1") != null && a.voter("n2") != null);
        assertThat(suspectStores.blockedSlots()).isEqualTo(both);
    }

    /** Its primary has every acknowledged write, and brings the others in sync. */
    @Test
    void a_slot_that_is_served_needs_no_suspect_store() {
        cluster.activateAllTerms();
        markSuspect("n2", "n3");
        int slot = cluster.slotOf("n1", "n2", "n3");
        assertThat(cluster.assignment(slot).primary()).isEqualTo("n1");
        assertThat(suspectStores.blockedSlots().contains(slot)).isFalse();
        cluster.apply(cluster.membership.down("n1"));
        assertThat(suspectStores.blockedSlots().contains(slot)).isTrue();
    }

    @Test
    void suspect_stores_are_accepted_at_once_when_all_voters_are_up() {
        markSuspect("n1", "n2");
        SlotSet slots = suspectStores.blockedSlots();
        cluster.apply(suspectStores.accept(SlotSet.NONE));
        assertThat(cluster.slotsWhere(Assignment::forced)).isEqualTo(slots);
        assertThat(suspectStores.blockedSlots().isEmpty()).isTrue();
        assertThat(suspectStores.accept(SlotSet.ALL)).isEmpty();
    }

    @Test
    void with_a_voter_down_suspect_stores_are_accepted_only_after_the_wait() {
        markSuspect("n1", "n2", "n3", "n4");
        cluster.apply(cluster.membership.down("n4"));
        SlotSet withoutN4 = cluster.slotsWhere(a -> a.voter("n4") == null);
        cluster.apply(suspectStores.accept(SlotSet.NONE));
        assertThat(cluster.slotsWhere(Assignment::forced)).isEqualTo(withoutN4);
        cluster.apply(suspectStores.accept(SlotSet.ALL));
        assertThat(suspectStores.blockedSlots().isEmpty()).isTrue();
    }

    @Test
    void an_earlier_acceptance_does_not_cover_a_store_that_becomes_suspect_again() {
        markSuspect("n1", "n2", "n3", "n4");
        cluster.apply(suspectStores.accept(SlotSet.NONE));
        for (String id : List.of("n1", "n2", "n3", "n4")) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, false)));
        }
        SlotSet others = cluster.slotsWhere(a -> a.voter("n2") == null);
        cluster.register(
                Cluster.registration("n2", 12, "d2")
                        .option(Option.STORE, "doubtful")
                        .build(),
                false);
        assertThat(cluster.slotsWhere(Assignment::forced)).isEqualTo(others);
    }

    @Test
    void suspect_stores_are_never_accepted_without_a_majority() {
        markSuspect("n1", "n2", "n3", "n4");
        int slot = cluster.slotOf("n1", "n2", "n3");
        cluster.apply(cluster.membership.down("n2"));
        cluster.apply(cluster.membership.down("n3"));
        List<MetadataRecord> records = suspectStores.accept(SlotSet.ALL);
        if (!records.isEmpty()) {
            cluster.apply(records);
        }
        assertThat(cluster.assignment(slot).forced()).isFalse();
    }

    // ---- prior replica sets

    /** Moves a slot from n1, n2 and n3 to n4, n3 and n1. */
    private int slotThatMoves() {
        int slot = cluster.slotOf("n1", "n2", "n3");
        List<Disk> next = List.of(new Disk("n4", "d4"), new Disk("n3", "d3"), new Disk("n1", "d1"));
        cluster.apply(List.of(new MetadataRecord.SlotsAssigned(
                List.of(new MetadataRecord.SlotsAssigned.ReplicaSetSlots(
                        next, "n4", SlotSet.parse("" + slot))))));
        return slot;
    }

    private void activateTerm(int slot) {
        SlotTerms terms = new SlotTerms();
        terms.add(slot, cluster.assignment(slot).term());
        cluster.apply(
                cluster.membership.active(SlotTerms.decode(terms.encode())).records());
    }

    @Test
    void a_prior_replica_set_is_checked_too_until_a_term_is_active() {
        int slot = slotThatMoves();
        markSuspect("n1", "n2");
        assertThat(suspectStores.blockedSlots().contains(slot)).isTrue();
        activateTerm(slot);
        assertThat(suspectStores.blockedSlots().contains(slot)).isFalse();
    }

    @Test
    void the_voters_of_a_prior_replica_set_are_waited_for_too() {
        int slot = slotThatMoves();
        markSuspect("n1", "n2");
        cluster.apply(cluster.membership.down("n2"));
        List<MetadataRecord> atOnce = suspectStores.accept(SlotSet.NONE);
        if (!atOnce.isEmpty()) {
            cluster.apply(atOnce);
        }
        assertThat(cluster.assignment(slot).forced()).isFalse();
        cluster.apply(suspectStores.accept(SlotSet.ALL));
        assertThat(cluster.assignment(slot).forced()).isTrue();
        assertThat(cluster.assignment(slot).voter("n4")).isNotNull();
    }

    @Test
    void a_store_that_is_suspect_only_in_prior_replica_sets_stays_so_until_a_term_is_active() {
        int slot = slotThatMoves();
        markSuspect("n2");
        cluster.nodeStates.of("n2").storeState = SuspectScope.PRIOR_REPLICA_SETS;
        assertThat(suspectStores.isSuspect(cluster.member("n2"))).isTrue();
        activateTerm(slot);
        assertThat(suspectStores.isSuspect(cluster.member("n2"))).isFalse();
    }

    @Test
    void an_earlier_acceptance_does_not_cover_a_newly_suspect_store_of_a_prior_replica_set() {
        int slot = slotThatMoves();
        markSuspect("n1", "n2", "n3", "n4");
        cluster.apply(suspectStores.accept(SlotSet.NONE));
        assertThat(cluster.assignment(slot).forced()).isTrue();
        cluster.register(
                Cluster.registration("n2", 12, "d2")
                        .option(Option.STORE, "doubtful")
                        .build(),
                false);
        assertThat(cluster.assignment(slot).forced()).isFalse();
    }
}
