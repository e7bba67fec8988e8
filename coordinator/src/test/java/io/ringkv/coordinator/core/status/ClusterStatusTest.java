package io.ringkv.coordinator.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.loss.LossReport;
import io.ringkv.coordinator.core.loss.LostMajorities;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.move.Moves;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

class ClusterStatusTest {
    private static final Request EXPLAIN =
            Request.builder(Verb.EXPLAIN).argument("user:alice").build();

    private final Cluster cluster = activateAllTerms(Cluster.formed(3, 3));

    /** Reports the current term of every slot as active. */
    private static Cluster activateAllTerms(Cluster cluster) {
        SlotTerms terms = new SlotTerms();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            terms.add(slot, cluster.assignment(slot).term());
        }
        cluster.apply(List.of(new MetadataRecord.TermsActive(SlotTerms.decode(terms.encode()))));
        return cluster;
    }

    private static ClusterStatus of(Cluster cluster) {
        return statusAfter(2, cluster);
    }

    private static ClusterStatus statusAfter(long seconds, Cluster cluster) {
        SlowRecoveries recoveries = new SlowRecoveries(cluster.metadata);
        recoveries.tick(0);
        recoveries.tick(seconds * 1_000_000_000L);
        return new ClusterStatus(
                cluster.metadata,
                cluster.nodeStates,
                new LossReport(cluster.metadata),
                new LostMajorities(cluster.metadata),
                recoveries,
                List::of,
                () -> false);
    }

    @Test
    void a_cluster_with_all_nodes_up_is_healthy() {
        Reply status = of(cluster).status();
        assertThat(status.field("health")).isEqualTo("HEALTHY");
        assertThat(status.items()).isEmpty();
    }

    @Test
    void fewer_nodes_than_replicas_are_noted_and_healthy() {
        Reply status = of(activateAllTerms(Cluster.formed(3, 2))).status();
        assertThat(status.field("health")).isEqualTo("HEALTHY");
        assertThat(status.items())
                .singleElement()
                .asString()
                .startsWith("* NOTE")
                .contains("2 nodes for 3 replicas", "kv set-replicas 2");
    }

    @Test
    void one_replica_on_several_nodes_is_noted() {
        assertThat(of(activateAllTerms(Cluster.formed(1, 1))).status().items()).isEmpty();

        Reply status = of(activateAllTerms(Cluster.formed(1, 3))).status();

        assertThat(status.field("health")).isEqualTo("HEALTHY");
        assertThat(status.items())
                .singleElement()
                .asString()
                .startsWith("* NOTE")
                .contains("3 nodes", "only one replica", "kv set-replicas 3");
    }

    @Test
    void a_slot_with_fewer_replicas_than_the_target_is_under_replicated() {
        Cluster four = activateAllTerms(Cluster.formed(3, 4));
        four.apply(List.of(new MetadataRecord.TargetSet(four.metadata.target().withReplicas(4))));
        Reply status = of(four).status();
        assertThat(status.field("health")).isEqualTo("DEGRADED");
        assertThat(status.longField("under-replicated", 0)).isEqualTo(SlotSet.SLOTS);
    }

    @Test
    void a_cluster_that_has_not_formed_is_unavailable() {
        assertThat(of(Cluster.created(3)).status().field("health")).isEqualTo("UNAVAILABLE");
    }

    @Test
    void one_down_node_degrades_the_cluster_and_two_make_it_unavailable() {
        cluster.apply(cluster.membership.down("n1"));
        assertThat(of(cluster).status().field("health")).isEqualTo("DEGRADED");
        assertThat(of(cluster).status().toString()).contains("n1");
        cluster.apply(cluster.membership.down("n2"));
        assertThat(of(cluster).status().field("health")).isEqualTo("UNAVAILABLE");
    }

    @Test
    void a_node_with_a_slow_term_recovery_is_named() {
        int slots = cluster.primariesOf("n2").size();
        cluster.register(Cluster.registration("n2", 12, "d2").build(), false);
        assertThat(of(cluster).status().toString()).contains("n2", "is not connected");
        cluster.connect("n2");
        cluster.apply(cluster.membership.up("n2"));
        assertThat(statusAfter(0, cluster).status().field("health")).isEqualTo("HEALTHY");
        assertThat(of(cluster).status().field("health")).isEqualTo("DEGRADED");
        assertThat(of(cluster).status().toString())
                .contains("n2", "taking over " + slots + " slots");
        activateAllTerms(cluster);
        assertThat(of(cluster).status().items()).isEmpty();
    }

    @Test
    void a_joining_node_degrades_the_cluster_only_if_it_is_unreachable() {
        cluster.register(Cluster.registration("n4", 4, "d4").build(), false);

        assertThat(of(cluster).status().field("health")).isEqualTo("HEALTHY");
        assertThat(of(cluster).status().items().toString()).contains("NOTE", "n4", "is joining");

        cluster.nodeStates.of("n4").notAdmittedReason = "cannot be reached";
        assertThat(of(cluster).status().field("health")).isEqualTo("DEGRADED");
    }

    @Test
    void while_slots_move_only_a_long_term_recovery_degrades_the_cluster() {
        cluster.register(Cluster.registration("n4", 4, "d4").build(), false);
        cluster.connect("n4");
        cluster.apply(cluster.membership.up("n4"));
        cluster.apply(List.of(new MetadataRecord.TargetSet(cluster.metadata
                .target()
                .withMembers(Target.ringMembers(cluster.metadata.view().members())))));
        cluster.apply(new Moves(cluster.metadata, cluster.nodeStates).next());
        cluster.register(Cluster.registration("n2", 12, "d2").build(), false);
        cluster.connect("n2");
        cluster.apply(cluster.membership.up("n2"));

        assertThat(statusAfter(5, cluster).status().field("health")).isEqualTo("HEALTHY");
        assertThat(statusAfter(11, cluster).status().field("health")).isEqualTo("DEGRADED");
    }

    @Test
    void slots_without_a_majority_are_not_reported_as_in_term_recovery() {
        cluster.register(Cluster.registration("n2", 12, "d2").build(), false);
        cluster.connect("n2");
        cluster.apply(cluster.membership.up("n2"));
        cluster.apply(cluster.membership.down("n1"));
        cluster.apply(cluster.membership.down("n3"));
        assertThat(of(cluster).status().toString())
                .contains("lack a majority")
                .doesNotContain("taking over");
    }

    private Member withIncarnation(String id, long incarnation) {
        Member m = cluster.member(id);
        return new Member(
                id,
                m.dataId(),
                incarnation,
                m.host(),
                m.port(),
                m.zone(),
                m.weight(),
                m.state(),
                m.lostEpoch(),
                m.suspect());
    }

    @Test
    void slots_without_a_live_primary_are_unavailable() {
        cluster.apply(List.of(new MetadataRecord.MemberRegistered(withIncarnation("n2", 12))));
        Reply status = of(cluster).status();
        assertThat(status.field("health")).isEqualTo("UNAVAILABLE");
        assertThat(status.longField("unavailable", 0))
                .isEqualTo(cluster.primariesOf("n2").size());
    }

    @Test
    void a_node_with_a_full_disk_is_named() {
        cluster.nodeStates.of("n2").unhealthyReason = "disk-full";
        Reply status = of(cluster).status();
        assertThat(status.field("health")).isEqualTo("DEGRADED");
        assertThat(status.toString()).contains("n2", "store is full");
    }

    @Test
    void slots_whose_primary_reaches_no_majority_are_unavailable_and_the_peers_are_named() {
        cluster.nodeStates.of("n2").unconnectedPeers.report(List.of("n1", "n3"));
        cluster.nodeStates.of("n2").unconnectedPeers.report(List.of("n1", "n3"));
        Reply status = of(cluster).status();
        assertThat(status.field("health")).isEqualTo("UNAVAILABLE");
        assertThat(status.longField("unavailable", 0))
                .isEqualTo(cluster.primariesOf("n2").size());
        assertThat(status.toString()).contains("has no connection to n1, n3");
    }

    @Test
    void the_self_reported_state_of_a_node_is_dropped_when_it_goes_down() {
        cluster.nodeStates.of("n2").unhealthyReason = "leaving";
        assertThat(of(cluster).status().toString()).contains("n2", "it is stopping");
        cluster.apply(cluster.membership.down("n2"));
        assertThat(of(cluster).status().toString()).contains("is DOWN").doesNotContain("stopping");
    }

    @Test
    void a_node_that_does_not_answer_at_its_address_is_named_with_the_reason() {
        cluster.nodeStates.of("n2").notAdmittedReason = "check --advertise";
        assertThat(of(cluster).status().toString()).contains("n2", "check --advertise");
    }

    @Test
    void a_key_is_explained_by_the_walk_over_the_ring_that_meets_its_voters_first() {
        Reply reply = of(cluster).explain(EXPLAIN);
        int slot = Slots.of("user:alice".getBytes(StandardCharsets.UTF_8));
        assertThat(reply.field("term"))
                .isEqualTo(Long.toString(cluster.assignment(slot).term()));
        assertThat(reply.items().stream().filter(item -> item.toString().contains("WALK")))
                .isNotEmpty();
    }

    @Test
    void before_the_cluster_has_formed_explain_replies_with_advice() {
        Reply reply = of(Cluster.created(3)).explain(EXPLAIN);
        assertThat(reply.isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(reply.text()).contains("has not formed yet", "start more nodes");
    }
}
