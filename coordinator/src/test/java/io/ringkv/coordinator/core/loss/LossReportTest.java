package io.ringkv.coordinator.core.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.List;

class LossReportTest {
    private final Cluster cluster = Cluster.formed(3, 3);
    private final LossReport report = new LossReport(cluster.metadata);

    private void cutPowerOfAllNodes() {
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, true)));
        }
        cluster.apply(cluster.membership.suspectStores().accept(SlotSet.NONE));
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.apply(List.of(new MetadataRecord.SuspectStoreChanged(id, false)));
        }
    }

    private List<Item> notes() {
        return report.addedTo(Reply.ok()).items();
    }

    private Reply acknowledge(long epoch) {
        Decision decision = report.acknowledge(
                Request.builder(Verb.ACKNOWLEDGE_LOSS).argument("" + epoch).build());
        if (!decision.records().isEmpty()) {
            cluster.apply(decision.records());
        }
        return decision.reply();
    }

    @Test
    void a_cluster_that_was_never_written_to_has_lost_nothing() {
        cutPowerOfAllNodes();
        assertThat(notes()).isEmpty();
        assertThat(acknowledge(1).isError()).isTrue();
    }

    @Test
    void a_possible_loss_is_reported_until_it_is_acknowledged() {
        cluster.apply(List.of(new MetadataRecord.WritesSeen()));
        cutPowerOfAllNodes();
        assertThat(notes()).singleElement().satisfies(note -> {
            assertThat(note.longField("slots", 0)).isEqualTo(SlotSet.SLOTS);
            assertThat(acknowledge(note.longField("epoch", 0) + 1).isError()).isTrue();
            assertThat(notes()).hasSize(1);
            assertThat(acknowledge(note.longField("epoch", 0)).isOk()).isTrue();
        });
        assertThat(notes()).isEmpty();
    }

    @Test
    void acknowledging_an_earlier_loss_does_not_acknowledge_a_later_one() {
        cluster.apply(List.of(new MetadataRecord.WritesSeen()));
        cutPowerOfAllNodes();
        long read = notes().get(0).longField("epoch", 0);
        cluster.activateAllTerms();
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.apply(cluster.membership.down(id));
            cluster.apply(cluster.membership.up(id));
        }
        cutPowerOfAllNodes();
        assertThat(notes().get(0).longField("epoch", 0)).isGreaterThan(read);
        assertThat(acknowledge(read).isError()).isTrue();
        assertThat(notes()).hasSize(1);
    }

    @Test
    void the_loss_report_is_part_of_a_snapshot() {
        cluster.apply(List.of(new MetadataRecord.WritesSeen()));
        cutPowerOfAllNodes();
        Metadata restored = new Metadata();
        restored.restore(cluster.metadata.snapshot());
        assertThat(restored.loss()).isEqualTo(cluster.metadata.loss());
    }
}
