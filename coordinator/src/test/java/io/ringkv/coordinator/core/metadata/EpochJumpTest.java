package io.ringkv.coordinator.core.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

class EpochJumpTest {
    private static final List<MetadataRecord> DOWN =
            List.of(new MetadataRecord.MemberStateChanged("n1", MemberState.DOWN));

    private final Cluster cluster = Cluster.formed(3, 3);
    private final EpochJump jump = new EpochJump(5_000);

    @Test
    void only_the_first_change_after_a_start_skips_epochs() {
        long before = cluster.view().epoch();
        List<MetadataRecord> first = jump.addTo(DOWN);
        assertThat(jump.addTo(DOWN))
                .as("the jump is repeated until it is committed")
                .isEqualTo(first);
        cluster.apply(first);
        jump.committed(new LogEntry(0, first));
        assertThat(cluster.view().epoch()).isEqualTo(before + 1 + 5_000);
        assertThat(jump.addTo(DOWN)).isEqualTo(DOWN);
    }

    @Test
    void terms_of_the_first_change_are_above_the_skipped_epochs() {
        cluster.apply(jump.addTo(cluster.membership.down("n1")));
        assertThat(cluster.assignment(cluster.slotOf("n1", "n2", "n3")).term())
                .isEqualTo(cluster.view().epoch())
                .isGreaterThan(5_000);
    }

    @Test
    void a_node_that_has_seen_a_skipped_epoch_has_another_history() {
        long last = cluster.view().epoch();
        cluster.apply(jump.addTo(DOWN));
        assertThat(cluster.view().lacksEpoch(last)).isFalse();
        assertThat(cluster.view().lacksEpoch(last + 1)).isTrue();
        assertThat(cluster.view().lacksEpoch(last + 5_000)).isTrue();
        assertThat(cluster.view().lacksEpoch(last + 5_001)).isFalse();
        assertThat(cluster.view().lacksEpoch(last + 5_002)).isTrue();
        Reply refused = cluster.register(
                Cluster.registration("n2", 12, "d2")
                        .option(Option.EPOCH, last + 3)
                        .build(),
                false);
        assertThat(refused.text()).contains("data directory is an older copy");
        Metadata restored = new Metadata();
        restored.restore(cluster.metadata.snapshot());
        assertThat(restored.view().gaps()).isEqualTo(cluster.view().gaps());
    }

    @Test
    void a_record_that_changes_no_view_skips_no_epochs() {
        List<MetadataRecord> report = List.of(new MetadataRecord.WritesSeen());
        assertThat(jump.addTo(report)).isEqualTo(report);
    }

    @Test
    void a_new_log_skips_no_epochs() {
        List<MetadataRecord> created = List.of(new MetadataRecord.ClusterCreated("c1", "", 3, 20));
        assertThat(jump.addTo(created)).isEqualTo(created);
        jump.committed(new LogEntry(0, created));
        assertThat(jump.addTo(DOWN)).isEqualTo(DOWN);
    }

    @Test
    void a_rebuilt_log_skips_epochs_from_the_saved_view() {
        View savedView = cluster.view();
        Cluster rebuilt = new Cluster();
        rebuilt.apply(jump.addTo(List.of(MetadataRecord.ClusterRebuilt.of(savedView))));
        assertThat(rebuilt.view().epoch()).isGreaterThan(savedView.epoch() + 5_000 - 1);
    }

    /** Three processes lead in rotation. Each skips epochs once, so there are three gaps however often they rotate. */
    @Test
    void leader_changes_leave_one_gap_per_process_start() {
        List<EpochJump> jumps =
                List.of(new EpochJump(2_000), new EpochJump(3_000), new EpochJump(4_000));
        for (int i = 0; i < 300; i++) {
            EpochJump leader = jumps.get(i % jumps.size());
            List<MetadataRecord> change =
                    leader.addTo(List.of(new MetadataRecord.SuspectStoreChanged("n1", i % 2 == 0)));
            cluster.apply(change);
            leader.committed(new LogEntry(0, change));
        }
        assertThat(cluster.view().gaps().gaps()).hasSize(3);
    }
}
