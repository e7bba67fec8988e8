package io.ringkv.coordinator.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Four nodes, three replicas. */
class SafeToStopTest {
    private final Cluster cluster = Cluster.formed(3, 4);
    private final SafeToStop safeToStop = new SafeToStop(cluster.metadata, cluster.nodeStates);

    private SlotSet atRisk(String id) {
        Reply reply = safeToStop.check(id);
        assertThat(reply.isOk()).isTrue();
        byte[] block = reply.block();
        assertThat(reply.field("safe")).isEqualTo(block == null ? "yes" : "no");
        return block == null
                ? SlotSet.NONE
                : SlotSet.parse(new String(block, StandardCharsets.US_ASCII));
    }

    private SlotSet slotsOf(String... ids) {
        return cluster.slotsWhere(a -> List.of(ids).stream().allMatch(id -> a.voter(id) != null));
    }

    @Test
    void any_node_of_a_healthy_cluster_may_be_stopped() {
        assertThat(atRisk("n1")).isEqualTo(SlotSet.NONE);
    }

    @Test
    void with_another_one_down_the_slots_of_both_are_at_risk() {
        cluster.apply(cluster.membership.down("n2"));
        assertThat(atRisk("n1")).isEqualTo(slotsOf("n1", "n2"));
        assertThat(atRisk("n2")).as("stopping a down node risks nothing").isEqualTo(SlotSet.NONE);
    }

    @Test
    void with_another_store_suspect_or_lagging_the_shared_slots_are_at_risk() {
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n3", true)));
        assertThat(atRisk("n1")).isEqualTo(slotsOf("n1", "n3"));
        cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged("n3", false)));
        int slot = slotsOf("n1", "n4").first();
        cluster.nodeStates.of("n4").laggingSlots = SlotSet.parse("" + slot);
        assertThat(atRisk("n1")).isEqualTo(SlotSet.parse("" + slot));
    }

    @Test
    void a_node_that_is_the_only_link_between_two_others_may_not_be_stopped() {
        for (int i = 0; i < 2; i++) {
            cluster.nodeStates.of("n2").unconnectedPeers.report(List.of("n3"));
            cluster.nodeStates.of("n3").unconnectedPeers.report(List.of("n2"));
        }
        assertThat(atRisk("n1"))
                .isEqualTo(cluster.slotsWhere(a ->
                        a.voter("n1") != null && a.voter("n2") != null && a.voter("n3") != null));
        assertThat(atRisk("n2")).isEqualTo(SlotSet.NONE);
    }

    @Test
    void an_unknown_node_is_refused() {
        assertThat(Objects.requireNonNull(safeToStop.check("n9").text()))
                .contains("there is no node n9");
    }
}
