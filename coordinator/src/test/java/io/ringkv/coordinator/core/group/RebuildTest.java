package io.ringkv.coordinator.core.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.ScriptedCoordinator;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.ConsistencyGroup;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A coordinator's disk is lost. Four nodes, with three replicas per slot, still have the views that it sent. */
class RebuildTest {
    private final Cluster lost = Cluster.formed(3, 4);

    private View advanceAndGetOlderView() {
        View before = lost.view();
        lost.apply(lost.membership.down("n4"));
        return before;
    }

    private static Rebuild rebuildFrom(View view, String... ids) {
        Rebuild rebuild = new Rebuild(Set.of());
        for (String id : ids) {
            rebuild.addView(id, view);
        }
        return rebuild;
    }

    // ---- when a rebuild can proceed

    @Test
    void without_any_view_it_waits_for_nodes() {
        assertThat(rebuildFrom(View.none(), "n1").blockedReason())
                .contains("no node with a saved view");
    }

    @Test
    void it_waits_for_every_member_of_the_newest_view_and_names_the_missing_ones() {
        Rebuild rebuild = rebuildFrom(lost.view(), "n1", "n2");
        assertThat(rebuild.blockedReason())
                .contains(
                        "n3 (host-n3:5000), n4 (host-n4:5000)",
                        "epoch " + lost.view().epoch())
                .contains("--rebuild-without");
        assertThatThrownBy(rebuild::result).isInstanceOf(IllegalStateException.class);
        rebuild.addView("n3", lost.view());
        rebuild.addView("n4", lost.view());
        assertThat(rebuild.blockedReason()).isNull();
    }

    @Test
    void the_newest_view_wins_and_the_epoch_lies_above_every_one_that_was_seen() {
        View before = advanceAndGetOlderView();
        Rebuild rebuild = rebuildFrom(before, "n1", "n2", "n4");
        rebuild.addView("n3", lost.view());
        rebuild.observeEpoch(4_711);
        View result = rebuild.result();
        assertThat(result.epoch()).isEqualTo(4_711 + Rebuild.EPOCHS_SKIPPED);
        assertThat(result.clusterId()).isEqualTo(Cluster.ID);
        assertThat(result.members()).isEqualTo(lost.view().members());
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            assertThat(result.assignment(slot)).isEqualTo(lost.view().assignment(slot));
        }
    }

    @Test
    void the_consistency_group_survives() {
        ConsistencyGroup group = new ConsistencyGroup(3, true);

        assertThat(rebuildFrom(lost.view().with(group), "n1", "n2", "n3", "n4")
                        .result()
                        .group())
                .isEqualTo(group);
    }

    @Test
    void a_member_that_is_only_in_a_newer_view_is_waited_for_too() {
        View before = lost.view();
        lost.join("n5");
        Rebuild rebuild = rebuildFrom(before, "n1", "n2", "n3");
        rebuild.addView("n4", lost.view());
        assertThat(rebuild.blockedReason()).contains("waits for n5 (host-n5:5000)");
    }

    @Test
    void permanently_lost_nodes_are_not_waited_for_while_every_slot_keeps_a_majority() {
        Rebuild oneLost = new Rebuild(Set.of("n4"));
        List.of("n1", "n2", "n3").forEach(id -> oneLost.addView(id, lost.view()));
        assertThat(oneLost.blockedReason()).isNull();
        Rebuild twoLost = new Rebuild(Set.of("n3", "n4"));
        List.of("n1", "n2").forEach(id -> twoLost.addView(id, lost.view()));
        SlotSet both = lost.slotsWhere(a -> a.voter("n3") != null && a.voter("n4") != null);
        assertThat(twoLost.blockedReason())
                .contains("for the slots " + both + " a majority of the replicas");
    }

    @Test
    void an_empty_disk_has_no_view_and_counts_for_no_majority() {
        Rebuild rebuild = rebuildFrom(lost.view(), "n1", "n2", "n3");
        rebuild.addView("n4", View.none());
        assertThat(rebuild.blockedReason()).isNull();
        Rebuild twoLost = rebuildFrom(lost.view(), "n1", "n2");
        twoLost.addView("n3", View.none());
        twoLost.addView("n4", View.none());
        assertThat(twoLost.blockedReason()).contains("a majority of the replicas");
    }

    @Test
    void nodes_of_two_clusters_are_never_mixed() {
        Rebuild rebuild = rebuildFrom(lost.view(), "n1", "n2", "n3", "n4");
        View v = lost.view();
        rebuild.addView(
                "x1", new View("other", "", 1, 3, 20, v.members(), List.of(), EpochGaps.NONE));
        assertThat(rebuild.blockedReason()).contains("x1 belongs to cluster other");
    }

    private static View withEpoch(View view, String name, long epoch, EpochGaps gaps) {
        return new View(
                view.clusterId(),
                name,
                epoch,
                view.replicas(),
                view.virtualNodes(),
                view.members(),
                view.assignedSlots(),
                gaps);
    }

    @Test
    void of_two_histories_the_one_on_most_nodes_continues_with_an_epoch_above_both() {
        long last = lost.view().epoch();
        View cluster = withEpoch(lost.view(), "whole", 2_000, EpochGaps.NONE.with(last + 1, 1_999));
        for (long copyEpoch : new long[] {1_500, 9_000}) {
            View copy = withEpoch(
                    lost.view(), "copy", copyEpoch, EpochGaps.NONE.with(last + 1, copyEpoch - 1));
            Rebuild rebuild = new Rebuild(Set.of());
            rebuild.addView("n1", cluster);
            rebuild.addView("n2", copy);
            rebuild.addView("n3", cluster);
            rebuild.addView("n4", cluster);
            View result = rebuild.result();
            assertThat(result.epoch()).isGreaterThan(Math.max(copyEpoch, 2_000));
            assertThat(result.clusterName()).isEqualTo("whole");
            assertThat(result.lacksEpoch(copyEpoch))
                    .as("a node that followed the stale copy may rejoin")
                    .isFalse();
        }
    }

    // ---- the record

    @Test
    void the_rebuilt_view_survives_the_log_and_its_snapshot() {
        advanceAndGetOlderView();
        View result = rebuildFrom(lost.view(), "n1", "n2", "n3", "n4").result();
        Cluster rebuilt = new Cluster();
        rebuilt.apply(List.of(MetadataRecord.ClusterRebuilt.of(result)));
        assertThat(rebuilt.metadata.created()).isTrue();
        assertThat(rebuilt.metadata.writesSeen()).isTrue();
        assertThat(ViewCodec.encode(rebuilt.view())).isEqualTo(ViewCodec.encode(result));
        Metadata restored = new Metadata();
        restored.restore(rebuilt.metadata.snapshot());
        assertThat(ViewCodec.encode(restored.view())).isEqualTo(ViewCodec.encode(result));
        rebuilt.apply(rebuilt.membership.down("n1"));
        assertThat(rebuilt.view().epoch()).isEqualTo(result.epoch() + 1);
    }

    @Test
    void prior_replica_sets_still_count_until_a_term_is_active() {
        Disk newDisk = new Disk("n1", "new");
        lost.register(Cluster.registration("n1", 11, "new").build(), false);
        lost.apply(lost.membership.up("n1"));
        int slot = lost.slotsWhere(a -> a.voter("n1") != null).first();
        List<Disk> replaced = lost.assignment(slot).voters().stream()
                .map(voter -> voter.node().equals("n1") ? newDisk : voter)
                .toList();
        lost.apply(List.of(new MetadataRecord.SlotsAssigned(
                List.of(new MetadataRecord.SlotsAssigned.ReplicaSetSlots(
                        replaced, "n2", SlotSet.parse("" + slot))))));
        List<TermReplicaSet> prior = lost.assignment(slot).priorReplicaSets();
        assertThat(prior).isNotEmpty();

        Cluster rebuilt = new Cluster();
        rebuilt.apply(List.of(MetadataRecord.ClusterRebuilt.of(
                rebuildFrom(lost.view(), "n1", "n2", "n3", "n4").result())));
        rebuilt.apply(rebuilt.membership.down(rebuilt.assignment(slot).primary()));
        assertThat(rebuilt.assignment(slot).priorReplicaSets()).containsAll(prior);
    }

    // ---- the whole coordinator

    private static Reply register(ScriptedCoordinator coordinator, int number) {
        return coordinator.register(number, "n" + number, number);
    }

    @Test
    void a_coordinator_collects_the_views_of_the_nodes_and_admits_them_once_it_has_enough() {
        ScriptedCoordinator coordinator = ScriptedCoordinator.rebuilding(Set.of(), lost.view());
        List<Reply> refused = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            refused.add(register(coordinator, i));
        }
        coordinator.seconds(5);
        assertThat(refused).allMatch(reply -> reply.isError(ErrorCode.STARTING));
        assertThat(coordinator.log.appended).isEmpty();
        Reply status = coordinator.send(1, Request.of(Verb.STATUS));
        assertThat(status.field("health")).isEqualTo("UNAVAILABLE");
        assertThat(status.items().toString()).contains("waits for n4");

        assertThat(register(coordinator, 4).isError(ErrorCode.STARTING)).isTrue();
        coordinator.seconds(1);
        assertThat(coordinator.view().clusterId()).isEqualTo(Cluster.ID);
        assertThat(coordinator.view().epoch()).isGreaterThan(lost.view().epoch());
        for (int i = 1; i <= 4; i++) {
            assertThat(register(coordinator, i).isOk()).isTrue();
        }
        coordinator.seconds(10);
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            assertThat(coordinator.view().assignment(slot))
                    .as("the rebuild changes no assignment")
                    .isEqualTo(lost.view().assignment(slot));
        }
    }

    @Test
    void a_node_that_does_not_return_its_view_is_queried_again() {
        ScriptedNetwork network = new ScriptedNetwork();
        RebuildViewCollector collector =
                new RebuildViewCollector(new Rebuild(Set.of()), network, "", what -> {});
        Request registration = Cluster.registration("n1", 1, "d1").build();
        collector.tick(0);
        collector.register(registration);
        collector.register(registration);
        assertThat(network.connects()).hasSize(1);
        collector.tick(6 * ScriptedCoordinator.SECOND);
        assertThat(network.closed()).hasSize(1);
        collector.register(registration);
        assertThat(network.connects()).hasSize(2);
    }
}
