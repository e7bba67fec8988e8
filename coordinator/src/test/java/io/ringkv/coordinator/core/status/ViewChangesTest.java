package io.ringkv.coordinator.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.MetadataRecord.PrimariesChanged;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

class ViewChangesTest {
    private final Cluster cluster = Cluster.formed(3, 3);
    private final SlotSet ofN1 =
            cluster.slotsWhere(assignment -> assignment.primary().equals("n1"));
    private final MetadataRecord toN2 =
            new PrimariesChanged(List.of(new PrimariesChanged.NewPrimary("n2", ofN1)), false);

    private String describe(MetadataRecord... records) {
        View before = cluster.view();
        cluster.apply(List.of(records));
        return ViewChanges.describe(new LogEntry(0, List.of(records)), before, cluster.view());
    }

    @Test
    void theDeathOfAPrimaryIsAFailover() {
        assertThat(describe(new MetadataRecord.MemberStateChanged("n1", MemberState.DOWN), toN2))
                .isEqualTo("n1 is DOWN; failover of " + ofN1.size() + " slots");
    }

    @Test
    void aQuickRestartIsNoFailover() {
        Decision restart = cluster.membership.register(
                NodeRegistration.of(Cluster.registration("n1", 9, "d1")
                        .option(Option.PREVIOUS, 1)
                        .build()),
                false);
        assertThat(describe(restart.records().toArray(MetadataRecord[]::new)))
                .isEqualTo("n1 has restarted; new term for " + ofN1.size() + " slots");
    }

    @Test
    void aHandoffIsNoFailover() {
        assertThat(describe(toN2)).isEqualTo("new primaries for " + ofN1.size() + " slots");
    }
}
