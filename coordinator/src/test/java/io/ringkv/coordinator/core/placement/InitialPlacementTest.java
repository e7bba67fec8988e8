package io.ringkv.coordinator.core.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.BitSet;
import java.util.List;

class InitialPlacementTest {
    private static MetadataRecord.SlotsAssigned assign(int replicas, int nodes) {
        Cluster cluster = Cluster.formed(replicas, nodes);
        return (MetadataRecord.SlotsAssigned) InitialPlacement.assign(
                cluster.view(), cluster.view().members(), SlotSet.ALL, false);
    }

    @ParameterizedTest
    @CsvSource({"3,1,1", "3,2,2", "3,3,3", "3,5,3", "1,4,1"})
    void each_slot_has_as_many_voters_as_replicas_or_as_there_are_nodes(
            int replicas, int nodes, int voters) {
        BitSet seen = new BitSet();
        for (MetadataRecord.SlotsAssigned.ReplicaSetSlots group :
                assign(replicas, nodes).groups()) {
            assertThat(group.voters()).hasSize(voters).doesNotHaveDuplicates();
            assertThat(group.primary()).isEqualTo(group.voters().get(0).node());
            group.slots().forEach(slot -> {
                assertThat(seen.get(slot)).isFalse();
                seen.set(slot);
            });
        }
        assertThat(seen.cardinality()).isEqualTo(SlotSet.SLOTS);
    }

    @Test
    void replica_sets_name_the_disk_and_not_only_the_node() {
        assertThat(assign(3, 3).groups())
                .allSatisfy(group -> assertThat(group.voters())
                        .containsExactlyInAnyOrder(
                                new Disk("n1", "d1"), new Disk("n2", "d2"), new Disk("n3", "d3")));
    }

    @Test
    void slots_with_the_same_replica_set_are_one_entry_and_placement_is_deterministic() {
        List<MetadataRecord.SlotsAssigned.ReplicaSetSlots> groups = assign(3, 4).groups();
        assertThat(groups)
                .extracting(MetadataRecord.SlotsAssigned.ReplicaSetSlots::voters)
                .doesNotHaveDuplicates();
        assertThat(groups).isEqualTo(assign(3, 4).groups());
    }
}
