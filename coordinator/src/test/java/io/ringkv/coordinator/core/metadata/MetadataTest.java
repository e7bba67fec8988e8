package io.ringkv.coordinator.core.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.membership.Membership;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

@Tag("thorough")
class MetadataTest {
    private static final int NODES = 12;

    private final Metadata metadata = new Metadata();
    private final NodeStates nodeStates = new NodeStates();
    private final Membership membership = new Membership(metadata, nodeStates);

    @BeforeEach
    void a_cluster_of_twelve_nodes() {
        apply(List.of(new MetadataRecord.ClusterCreated("c1", "", 3, 100)));
        for (int i = 1; i <= NODES; i++) {
            Member member = new Member(
                    "n" + i, "d" + i, i, "10.0.0." + i, 5000, "", 1, MemberState.JOINING, 0, false);
            apply(List.of(new MetadataRecord.MemberRegistered(member)));
            apply(membership.up("n" + i));
        }
        apply(membership.form(SlotSet.ALL));
    }

    private void apply(List<MetadataRecord> records) {
        LogEntry entry = new LogEntry(metadata.version(), records);
        assertThat(metadata.apply(LogEntry.decode(entry.encode()))).isTrue();
    }

    private int primariesOf(String id) {
        int primaries = 0;
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            Assignment assignment = metadata.view().assignment(slot);
            primaries += assignment != null && assignment.primary().equals(id) ? 1 : 0;
        }
        return primaries;
    }

    @Test
    void a_nodes_death_is_one_epoch_and_at_most_ten_records() {
        long before = metadata.view().epoch();
        List<MetadataRecord> records = membership.down("n5");
        assertThat(records.size()).isLessThanOrEqualTo(10);
        apply(records);
        assertThat(metadata.view().epoch()).isEqualTo(before + 1);
        assertThat(primariesOf("n5")).isZero();
        assertThat(metadata.view().member("n5").state()).isEqualTo(MemberState.DOWN);
    }

    @Test
    void a_node_failure_moves_the_primary_role_to_another_voter_and_keeps_the_replica_set() {
        View before = metadata.view();
        apply(membership.down("n5"));
        View after = metadata.view();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            Assignment old = before.assignment(slot);
            Assignment current = after.assignment(slot);
            assertThat(current.voters()).isEqualTo(old.voters());
            assertThat(current.voter(current.primary())).isNotNull();
            boolean moved = old.primary().equals("n5");
            assertThat(current.term()).isEqualTo(moved ? after.epoch() : old.term());
        }
    }

    @Test
    void the_epoch_in_which_an_incarnation_lost_a_primary_role_is_recorded() {
        apply(membership.down("n5"));
        assertThat(metadata.view().member("n5").lostEpoch())
                .isEqualTo(metadata.view().epoch());
        assertThat(metadata.view().member("n6").lostEpoch()).isZero();
    }

    @Test
    void a_node_that_is_down_already_changes_nothing() {
        apply(membership.down("n5"));
        assertThat(membership.down("n5")).isEmpty();
    }

    @Test
    void an_entry_that_is_not_based_on_this_state_is_skipped() {
        LogEntry entry = new LogEntry(metadata.version(), membership.down("n5"));
        assertThat(metadata.apply(entry)).isTrue();
        long epoch = metadata.view().epoch();
        assertThat(metadata.apply(entry)).isFalse();
        assertThat(metadata.view().epoch()).isEqualTo(epoch);
    }

    @Test
    void a_snapshot_restores_everything_that_later_terms_depend_on() {
        apply(membership.down("n5"));
        Metadata restored = new Metadata();
        restored.restore(metadata.snapshot());
        assertThat(restored.version()).isEqualTo(metadata.version());
        assertThat(restored.view().members()).isEqualTo(metadata.view().members());
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            assertThat(restored.view().assignment(slot))
                    .isEqualTo(metadata.view().assignment(slot));
            assertThat(restored.history(slot)).isEqualTo(metadata.history(slot));
        }
        LogEntry next = new LogEntry(metadata.version(), membership.down("n6"));
        metadata.apply(next);
        restored.apply(next);
        assertThat(restored.snapshot()).isEqualTo(metadata.snapshot());
    }

    @Test
    void reporting_an_active_term_releases_older_replica_sets_and_is_idempotent() {
        apply(membership.down("n5"));
        SlotTerms terms = new SlotTerms();
        Assignment assignment = metadata.view().assignment(0);
        terms.add(0, assignment.term());
        Decision first = membership.active(SlotTerms.decode(terms.encode()));
        assertThat(first.records()).hasSize(1);
        apply(first.records());
        assertThat(metadata.history(0).replicaSets()).hasSize(1);
        assertThat(metadata.history(0).active()).isEqualTo(assignment.term());
        assertThat(membership.active(SlotTerms.decode(terms.encode())).records())
                .isEmpty();
    }

    @Test
    void term_recovery_queries_every_replica_set_since_the_last_active_term() {
        Disk a = new Disk("a", "1");
        Disk b = new Disk("b", "2");
        SlotHistory history =
                SlotHistory.NONE.with(3, List.of(a)).with(5, List.of(a, b)).with(7, List.of(b));
        assertThat(history.othersThan(List.of(b)))
                .containsExactly(
                        new TermReplicaSet(3, List.of(a)), new TermReplicaSet(5, List.of(a, b)));
        assertThat(history.with(8, List.of(a)).othersThan(List.of(b)))
                .as("a repeated replica set appears once, with its newest term")
                .containsExactly(
                        new TermReplicaSet(5, List.of(a, b)), new TermReplicaSet(8, List.of(a)));
        SlotHistory activeFrom5 = history.activated(5);
        assertThat(activeFrom5.othersThan(List.of(b)))
                .containsExactly(new TermReplicaSet(5, List.of(a, b)));
        assertThat(activeFrom5.activated(3)).isEqualTo(activeFrom5);
        assertThat(activeFrom5.activated(6)).isEqualTo(activeFrom5);
    }

    @Test
    void every_kind_of_record_survives_a_round_trip() {
        List<MetadataRecord> records = new ArrayList<>(membership.down("n5"));
        records.addAll(membership.form(SlotSet.ALL));
        records.add(new MetadataRecord.ClusterCreated("c", "name", 3, 100));
        records.add(
                new MetadataRecord.MemberRegistered(metadata.view().members().get(0)));
        records.add(new MetadataRecord.SuspectStoreChanged("n1", true));
        records.add(new MetadataRecord.MoveBegun(
                List.of(new Disk("n1", "x"), new Disk("n2", "y")), SlotSet.parse("1-3")));
        records.add(new MetadataRecord.TermsActive(
                List.of(new SlotTerms.Entry(4, SlotSet.parse("7")))));
        records.add(new MetadataRecord.WritesSeen());
        LogEntry entry = new LogEntry(17, records);
        assertThat(LogEntry.decode(entry.encode())).isEqualTo(entry);
    }

    private static final MetadataRecord.CoordinatorsChanged TWO =
            new MetadataRecord.CoordinatorsChanged(
                    List.of(new Coordinator("c1", "h1", 5000), new Coordinator("c2", "h2", 5000)));

    @Test
    void the_view_names_the_coordinators_and_a_snapshot_keeps_them() {
        Cluster cluster = Cluster.formed(3, 3);
        cluster.apply(List.of(TWO));
        assertThat(cluster.view().coordinators()).isEqualTo(TWO.coordinators());
        Metadata restored = new Metadata();
        restored.restore(cluster.metadata.snapshot());
        assertThat(restored.view().coordinators()).isEqualTo(TWO.coordinators());
    }

    @Test
    void a_rebuild_drops_the_coordinators_of_the_lost_log() {
        Cluster lost = Cluster.formed(3, 3);
        lost.apply(List.of(TWO));
        Cluster rebuilt = new Cluster();
        rebuilt.apply(List.of(MetadataRecord.ClusterRebuilt.of(lost.view())));
        assertThat(rebuilt.view().coordinators()).isEmpty();
    }

    @Test
    void a_slot_that_never_becomes_active_accumulates_no_replica_sets() {
        Cluster cluster = Cluster.formed(3, 3);
        for (int i = 0; i < 50; i++) {
            cluster.apply(cluster.membership.down("n1"));
            cluster.apply(cluster.membership.up("n1"));
            cluster.apply(cluster.membership.down("n2"));
            cluster.apply(cluster.membership.up("n2"));
        }
        assertThat(cluster.metadata.history(0).replicaSets().size()).isLessThan(4);
        assertThat(cluster.metadata
                        .history(0)
                        .isNewlyActive(cluster.assignment(0).term()))
                .isTrue();
    }
}
