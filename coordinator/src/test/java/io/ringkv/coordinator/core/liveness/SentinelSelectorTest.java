package io.ringkv.coordinator.core.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.Sentinel;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

class SentinelSelectorTest {

    private final Cluster cluster = Cluster.formed(3, 3);

    @BeforeEach
    void nodesAreListed() {
        List.of("n1", "n2", "n3").forEach(id -> state(id).sentinelPort = 26_379);

        assertThat(select()).containsExactly("n1", "n2", "n3");
    }

    private NodeStates.Node state(String id) {
        return cluster.nodeStates.of(id);
    }

    private List<String> select() {
        cluster.apply(SentinelSelector.records(cluster.view(), cluster.nodeStates));
        assertThat(SentinelSelector.records(cluster.view(), cluster.nodeStates)).isEmpty();
        return cluster.view().sentinels().stream().map(Sentinel::node).toList();
    }

    @Test
    void a_stalled_node_is_dropped_and_returns_last() {
        state("n1").stalled = true;
        assertThat(select()).containsExactly("n2", "n3");
        state("n1").stalled = false;
        assertThat(select()).containsExactly("n2", "n3", "n1");
    }

    @Test
    void down_and_draining_nodes_are_dropped() {
        cluster.apply(List.of(
                new MetadataRecord.MemberStateChanged("n1", MemberState.DOWN),
                new MetadataRecord.MemberStateChanged("n2", MemberState.DRAINING)));
        assertThat(select()).containsExactly("n3");
    }

    @Test
    void a_stopping_node_is_dropped_but_one_with_a_full_disk_still_forwards() {
        state("n1").unhealthyReason = "leaving";
        state("n2").unhealthyReason = "disk-full";
        assertThat(select()).containsExactly("n2", "n3");
    }

    @Test
    void only_the_minority_of_a_partition_is_dropped() {
        for (int heartbeat = 0; heartbeat < 2; heartbeat++) {
            state("n1").unconnectedPeers.report(List.of("n2", "n3"));
            state("n2").unconnectedPeers.report(List.of("n1"));
        }
        assertThat(select()).containsExactly("n2", "n3");
    }

    @Test
    void the_ends_of_a_broken_link_give_way_to_a_node_that_reaches_both() {
        for (int heartbeat = 0; heartbeat < 2; heartbeat++) {
            state("n1").unconnectedPeers.report(List.of("n2"));
            state("n2").unconnectedPeers.report(List.of("n1"));
        }
        assertThat(select()).containsExactly("n3");
    }

    @Test
    void a_changed_port_replaces_the_listed_one() {
        state("n1").sentinelPort = 26_380;
        state("n2").sentinelPort = 0;
        assertThat(select()).containsExactly("n3", "n1");
        assertThat(cluster.view().sentinels()).contains(new Sentinel("n1", 26_380, 0));
    }

    @Test
    void the_name_stays_if_no_node_is_better() {
        List.of("n1", "n2", "n3").forEach(id -> state(id).stalled = true);
        assertThat(select()).containsExactly("n1");
    }

    @Test
    void a_new_leader_keeps_the_list_of_a_snapshot() {
        Metadata restored = new Metadata();
        restored.restore(cluster.metadata.snapshot());
        assertThat(restored.view().sentinels()).isEqualTo(cluster.view().sentinels());
        assertThat(SentinelSelector.records(restored.view(), new NodeStates())).isEmpty();
    }

    @Test
    void a_replica_port_does_not_move_the_name() {
        state("n1").replicaPort = 6380;

        assertThat(select()).containsExactly("n1", "n2", "n3");
        assertThat(Sentinel.parse(cluster.view().sentinels().get(0).toString()))
                .isEqualTo(new Sentinel("n1", 26_379, 6380));
    }
}
