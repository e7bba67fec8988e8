package io.ringkv.coordinator.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Three replicas; the coordinator waits two seconds for a late node, and a minute for suspect stores. */
class LeaderMaintenanceTest {
    private static final long SECOND = 1_000_000_000L;

    private final Cluster cluster = new Cluster();
    private final List<String> journal = new ArrayList<>();
    private final List<List<MetadataRecord>> proposed = new ArrayList<>();
    private final LeaderMaintenance maintenance = new LeaderMaintenance(
            new CoordinatorConfig(
                    Cluster.ID,
                    "prod",
                    3,
                    20,
                    2 * SECOND,
                    3 * SECOND,
                    60 * SECOND,
                    600 * SECOND,
                    false,
                    "",
                    0,
                    SlotSet.ALL,
                    Colocation.OFF,
                    CrossSlot.STRICT),
            cluster.metadata,
            cluster.nodeStates,
            cluster.membership,
            records -> proposed.add(records.get()),
            journal::add);

    /** Returns the records that a tick proposes; they take effect only if the test commits them. */
    private List<MetadataRecord> tick(double seconds) {
        proposed.clear();
        maintenance.tick((long) (seconds * SECOND));
        proposed.removeIf(List::isEmpty);
        assertThat(proposed).hasSizeLessThanOrEqualTo(1);
        return proposed.isEmpty() ? List.of() : proposed.get(0);
    }

    private void createCluster() {
        cluster.apply(tick(0));
    }

    private void join(double seconds, String... ids) {
        for (String id : ids) {
            cluster.join(id);
            maintenance.registered((long) (seconds * SECOND));
        }
    }

    @Test
    void an_empty_log_becomes_a_cluster_and_the_proposal_is_repeated_until_it_commits() {
        MetadataRecord record = new MetadataRecord.ClusterCreated(Cluster.ID, "prod", 3, 20);
        assertThat(tick(0))
                .startsWith(record, new MetadataRecord.FormatRaised(Formats.CURRENT))
                .isEqualTo(tick(0.05));
        cluster.apply(tick(0.1));
        assertThat(tick(0.15)).isEmpty();
        assertThat(cluster.view().clusterName()).isEqualTo("prod");
    }

    @Test
    void a_cluster_of_format_1_gets_the_slots_of_databases_1_to_15() {
        createCluster();
        join(1, "n1", "n2", "n3");
        cluster.apply(cluster.membership.form(SlotSet.HASH_SLOTS));
        cluster.apply(List.of(new MetadataRecord.WritesSeen()));

        assertThat(tick(3)).isEqualTo(tick(3.1)).isNotEmpty();
        cluster.apply(tick(3.2));

        assertThat(cluster.view().slots()).isEqualTo(SlotSet.ALL);
        assertThat(cluster.slotsWhere(
                        assignment -> assignment.term() == cluster.view().epoch()))
                .isEqualTo(SlotSet.ALL.without(SlotSet.HASH_SLOTS));
        assertThat(tick(4)).isEmpty();
    }

    @Test
    void a_cluster_forms_at_once_when_as_many_nodes_as_replicas_are_up() {
        createCluster();
        join(1, "n1", "n2");
        assertThat(tick(1)).isEmpty();
        join(1.1, "n3");
        assertThat(tick(1.1)).isNotEmpty();
        cluster.apply(tick(1.2));
        assertThat(cluster.view().formed()).isTrue();
        assertThat(tick(1.3)).isEmpty();
    }

    @Test
    void a_cluster_forms_with_fewer_nodes_two_seconds_after_the_first_registration() {
        createCluster();
        join(1, "n1");
        join(2.5, "n2");
        assertThat(tick(2.9)).isEmpty();
        cluster.apply(tick(3));
        assertThat(cluster.assignment(0).voters()).hasSize(2);
    }

    @Test
    void a_cluster_does_not_form_with_nodes_that_are_still_joining() {
        createCluster();
        cluster.register(Cluster.registration("n1", 1, "d1").build(), false);
        maintenance.registered(0);
        assertThat(tick(10)).isEmpty();
        assertThat(cluster.view().formed()).isFalse();
    }

    @Test
    void nodes_that_start_together_are_placed_by_one_formation() {
        createCluster();
        join(1, "n1", "n2", "n3");
        cluster.register(Cluster.registration("n4", 1, "d4").build(), false);
        assertThat(tick(1)).isEmpty();

        cluster.apply(cluster.membership.up("n4"));
        cluster.apply(tick(1.5));
        assertThat(cluster.primariesOf("n4").isEmpty()).isFalse();
    }

    @Test
    void a_node_that_is_never_admitted_delays_the_formation_by_ten_seconds() {
        createCluster();
        join(1, "n1", "n2", "n3");
        cluster.register(Cluster.registration("n4", 1, "d4").build(), false);
        assertThat(tick(1)).isEmpty();
        assertThat(tick(10.9)).isEmpty();

        cluster.apply(tick(11));
        assertThat(cluster.view().formed()).isTrue();
    }

    private void activateAllTerms() {
        SlotTerms terms = new SlotTerms();
        cluster.view()
                .slots()
                .forEach(slot -> terms.add(slot, cluster.assignment(slot).term()));
        cluster.apply(
                cluster.membership.active(SlotTerms.decode(terms.encode())).records());
    }

    private void formCluster(String... ids) {
        createCluster();
        join(0, ids);
        cluster.apply(tick(5));
        assertThat(cluster.view().formed()).isTrue();
    }

    @Test
    void a_node_that_comes_late_gets_its_share_while_nothing_was_written() {
        formCluster("n1", "n2");
        join(6, "n3", "n4");
        assertThat(tick(6)).as("while the first terms are starting").isEmpty();
        assertThat(maintenance.waitsToForm()).isTrue();
        activateAllTerms();
        assertThat(tick(6)).isEqualTo(tick(6.1)).isNotEmpty();
        cluster.apply(tick(6.2));
        for (String id : List.of("n1", "n2", "n3", "n4")) {
            assertThat(cluster.primariesOf(id).isEmpty()).as(id).isFalse();
        }
        assertThat(tick(6.3)).isEmpty();
    }

    @Test
    void slots_are_not_reassigned_once_a_node_has_reported_a_write() {
        formCluster("n1", "n2", "n3");
        activateAllTerms();
        join(6, "n4");
        cluster.nodeStates.of("n2").writes = 1;
        assertThat(tick(6)).isEmpty();
    }

    @Test
    void slots_are_not_reassigned_once_a_write_is_in_the_metadata() {
        formCluster("n1", "n2", "n3");
        cluster.apply(List.of(new MetadataRecord.WritesSeen()));
        activateAllTerms();
        join(6, "n4");
        assertThat(tick(6)).isEmpty();
    }

    @Test
    void an_extra_node_that_went_down_again_causes_no_reassignment() {
        formCluster("n1", "n2", "n3");
        activateAllTerms();
        join(6, "n4");
        cluster.apply(cluster.membership.down("n4"));
        assertThat(tick(6)).isEmpty();
    }

    // ---- slots without a primary

    @Test
    void slots_without_a_primary_get_one_as_soon_as_a_successor_is_up() {
        formCluster("n1", "n2", "n3");
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.apply(cluster.membership.down(id));
        }
        assertThat(tick(6)).isEmpty();
        cluster.apply(cluster.membership.up("n2"));
        assertThat(tick(7)).isEqualTo(tick(7.1)).isNotEmpty();
        cluster.apply(tick(7.2));
        assertThat(cluster.primariesOf("n2")).isEqualTo(cluster.slotsWhere(a -> true));
        assertThat(tick(7.3)).isEmpty();
    }

    @Test
    void slots_return_to_their_last_primary_once_its_store_is_no_longer_suspect() {
        formCluster("n1", "n2", "n3");
        SlotSet slots = cluster.primariesOf("n2");
        for (String id : List.of("n1", "n3")) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, true)));
            cluster.nodeStates.of(id).laggingSlots = SlotSet.ALL;
        }
        cluster.register(
                Cluster.registration("n2", 12, "d2")
                        .option(Option.STORE, "doubtful")
                        .build(),
                false);
        assertThat(cluster.primariesOf("n2")).as("no other store can take over").isEqualTo(slots);
        cluster.apply(cluster.membership.up("n2"));
        assertThat(tick(6)).isEmpty();
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n2", false)));
        cluster.apply(tick(7));
        assertThat(cluster.slotsWhere(
                        a -> a.primary().equals("n2") && a.primaryIncarnation() == 12))
                .isEqualTo(slots);
    }

    // ---- suspect stores

    private SlotSet makeTwoStoresSuspect() {
        formCluster("n1", "n2", "n3");
        for (String id : List.of("n1", "n2")) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, true)));
        }
        return cluster.membership.suspectStores().blockedSlots();
    }

    @Test
    void suspect_stores_count_at_once_when_all_nodes_are_back_and_the_loss_is_reported() {
        SlotSet suspect = makeTwoStoresSuspect();
        cluster.apply(tick(10));
        assertThat(cluster.slotsWhere(Assignment::forced)).isEqualTo(suspect);
        assertThat(journal).hasSize(1);
        assertThat(journal.get(0)).contains("may be lost");
        assertThat(tick(11)).isEmpty();
    }

    @Test
    void suspect_stores_also_count_in_the_next_term_if_the_first_never_became_active() {
        SlotSet suspect = makeTwoStoresSuspect();
        cluster.apply(tick(10));
        cluster.apply(cluster.membership.down("n1"));
        assertThat(cluster.slotsWhere(Assignment::forced)).isEqualTo(suspect);
    }

    @Test
    void a_node_that_has_not_registered_with_this_coordinator_is_waited_for() {
        makeTwoStoresSuspect();
        cluster.nodeStates.clear();
        cluster.connect("n1");
        cluster.connect("n2");
        assertThat(tick(10))
                .as("n3 is UP in the metadata, but has not registered")
                .isEmpty();
        cluster.connect("n3");
        assertThat(tick(11)).isNotEmpty();
    }

    @Test
    void a_majority_waits_a_minute_for_the_rest() {
        makeTwoStoresSuspect();
        cluster.apply(cluster.membership.down("n3"));
        assertThat(tick(10)).isEmpty();
        assertThat(tick(69.9)).isEmpty();
        assertThat(journal).isEmpty();
        assertThat(tick(70)).isNotEmpty();
    }

    @Test
    void a_trusted_store_that_stays_down_is_not_part_of_a_majority() {
        formCluster("n1", "n2", "n3");
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n1", true)));
        assertThat(tick(10)).as("two of three stores are intact and present").isEmpty();
        cluster.apply(cluster.membership.down("n3"));
        cluster.apply(tick(20));
        assertThat(cluster.slotsWhere(Assignment::forced).isEmpty()).isTrue();
        cluster.apply(tick(79.9));
        assertThat(cluster.slotsWhere(Assignment::forced).isEmpty()).isTrue();
        cluster.apply(tick(80));
        assertThat(cluster.slotsWhere(Assignment::forced).size()).isEqualTo(SlotSet.ALL.size());
    }

    @Test
    void the_wait_restarts_if_the_store_was_trusted_in_between() {
        makeTwoStoresSuspect();
        cluster.apply(cluster.membership.down("n3"));
        assertThat(tick(10)).isEmpty();
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n1", false)));
        cluster.apply(cluster.membership.up("n3"));
        assertThat(tick(60)).isEmpty();
        cluster.apply(cluster.membership.down("n3"));
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n1", true)));
        assertThat(tick(65)).isEmpty();
        assertThat(tick(124.9)).isEmpty();
        assertThat(tick(125)).isNotEmpty();
    }

    @Test
    void slots_that_become_suspect_later_wait_equally_long() {
        createCluster();
        join(0, "n1", "n2", "n3", "n4");
        cluster.apply(tick(5));
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n1", true)));
        cluster.apply(cluster.membership.down("n2"));
        SlotSet first = cluster.membership.suspectStores().blockedSlots();
        assertThat(tick(10)).isEmpty();
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n3", true)));
        assertThat(cluster.membership.suspectStores().blockedSlots().size())
                .isGreaterThan(first.size());
        cluster.apply(tick(60));
        cluster.apply(tick(70));
        assertThat(tick(119.9))
                .as("the slots that became suspect later still wait for n2")
                .isEmpty();
        assertThat(tick(120)).isNotEmpty();
    }

    @Test
    void a_reelected_leader_restarts_the_wait() {
        makeTwoStoresSuspect();
        cluster.apply(cluster.membership.down("n3"));
        assertThat(tick(10)).isEmpty();
        maintenance.becameLeader();
        assertThat(tick(75)).isEmpty();
        assertThat(tick(134.9)).isEmpty();
        assertThat(tick(135)).isNotEmpty();
    }

    @Test
    void a_flapping_node_does_not_delay_the_slots_of_other_nodes() {
        createCluster();
        join(0, "n1", "n2", "n3", "n4", "n5");
        cluster.apply(tick(5));
        SlotSet waits = cluster.slotsWhere(a -> a.voter("n4") == null && a.voter("n5") == null);
        for (String id : List.of("n1", "n2")) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, true)));
        }
        cluster.apply(cluster.membership.down("n3"));
        for (int at = 10; at <= 75; at++) {
            if (at % 20 == 0) {
                cluster.apply(cluster.membership.down("n4"));
            } else if (at % 20 == 10) {
                cluster.apply(cluster.membership.up("n4"));
            }
            List<MetadataRecord> records = tick(at);
            if (!records.isEmpty()) {
                cluster.apply(records);
            }
        }
        assertThat(waits.without(cluster.slotsWhere(Assignment::forced)).isEmpty())
                .isTrue();
    }

    @Test
    void a_trusted_store_is_preferred_as_primary_over_an_accepted_suspect_store() {
        formCluster("n1", "n2", "n3");
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n1", true)));
        cluster.apply(cluster.membership.down("n3"));
        cluster.apply(tick(10));
        List<MetadataRecord> accepted = tick(70);
        cluster.apply(accepted.isEmpty() ? tick(71) : accepted);
        assertThat(cluster.slotsWhere(Assignment::forced).size()).isEqualTo(SlotSet.ALL.size());
        assertThat(cluster.primariesOf("n1").isEmpty()).isTrue();
    }

    @Test
    void a_node_that_is_unreachable_at_its_address_loses_its_primary_roles() {
        formCluster("n1", "n2", "n3");
        cluster.register(Cluster.registrationAt("wrong", "n1", 11, "d1").build(), false);
        cluster.connect("n1");
        assertThat(cluster.primariesOf("n1").isEmpty()).isFalse();
        assertThat(tick(10)).isEmpty();
        cluster.nodeStates.of("n1").failedPings = 2;
        assertThat(tick(10.5)).as("two failed pings are below the limit").isEmpty();
        cluster.nodeStates.of("n1").failedPings = 3;
        cluster.apply(tick(11));
        assertThat(cluster.primariesOf("n1").isEmpty()).isTrue();
        assertThat(journal).hasSize(1);
        assertThat(journal.get(0)).contains("does not answer at its advertised address");
    }
}
