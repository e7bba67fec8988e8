package io.ringkv.coordinator.core.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.hashing.Shards;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** One node with two shards, whose clients run only cross-slot transactions. */
class ColocatorTest {
    private final Cluster cluster = Cluster.created(1);
    private final Colocator colocator =
            new Colocator(cluster.metadata, cluster.nodeStates, cluster.moves, event -> {});
    private final String manager = Shards.id("n1", 1);
    private final long[] slotBytes = new long[Slots.ALL];
    private long now;

    @BeforeEach
    void form() {

        cluster.join("n1");
        cluster.register(Cluster.registration(manager, 1, "d2").build(), false);
        cluster.apply(cluster.membership.up(manager));
        cluster.apply(cluster.membership.form(SlotSet.ALL));
        set(cluster.metadata.target().withColocation(Colocation.AUTO));
        colocator.becameLeader(now);
        cluster.nodeStates.of("n1").load = new ShardLoad(100, 0, 0);
    }

    private void set(Target target) {
        cluster.apply(List.of(new MetadataRecord.TargetSet(target)));
    }

    private @Nullable String noteAfterAMinute() {
        for (int i = 0; i < 60; i++) {
            now += 1_000_000_000L;
            List<MetadataRecord> records = colocator.next(now);
            if (!records.isEmpty()) {
                cluster.apply(records);
                colocator.metadataChanged();
            }
        }
        return colocator.note();
    }

    private void report(long gibibytes, boolean evicts) {
        slotBytes[0] = gibibytes << 30;
        for (Member member : cluster.metadata.view().members()) {
            cluster.nodeStates.of(member.id()).sizes =
                    SlotSizes.decode(SlotSizes.encode(slotBytes));
            cluster.nodeStates.of(member.id()).capacity = new NodeCapacity(10L << 30, evicts);
        }
    }

    @Test
    void with_more_nodes_than_replicas_the_capacity_decides() {
        cluster.join("n2");
        cluster.apply(cluster.membership.form(SlotSet.ALL));

        report(6, false);
        assertThat(noteAfterAMinute()).contains("stays spread", "more than half");
        slotBytes[Slots.TRANSACTION_LOG] = 3L << 30;
        report(4, false);
        assertThat(noteAfterAMinute()).contains("stays spread");
        slotBytes[Slots.TRANSACTION_LOG] = 0;
        report(4, false);
        assertThat(noteAfterAMinute()).contains("moving to one primary");
        report(7, false);
        assertThat(noteAfterAMinute()).contains("moving to one primary");
        report(10, true);
        assertThat(noteAfterAMinute()).contains("moving to one primary");
        report(9, false);
        assertThat(noteAfterAMinute()).contains("stays spread");
    }

    @Test
    void a_database_that_every_node_holds_is_colocated_at_any_size() {
        report(9, false);
        assertThat(noteAfterAMinute()).contains("moving to one primary");
    }

    @Test
    void it_waits_while_moves_are_paused() {
        set(cluster.metadata.target().withMode(Target.Mode.PAUSED));
        assertThat(noteAfterAMinute()).contains("moves are paused");
    }

    @Test
    void only_the_shard_of_the_manager_counts_as_saturated() {
        assertThat(noteAfterAMinute()).contains("dominated");
        cluster.nodeStates.of("n1").load = new ShardLoad(100, 50_000, 100);
        assertThat(noteAfterAMinute()).contains("dominated");
        cluster.nodeStates.of(manager).load = new ShardLoad(0, 0, 100);
        assertThat(noteAfterAMinute()).contains("spread", "saturated");
    }
}
