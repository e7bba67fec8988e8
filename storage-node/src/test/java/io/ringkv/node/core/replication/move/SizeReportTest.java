package io.ringkv.node.core.replication.move;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

/** n1 is the primary of one slot. */
class SizeReportTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    private long reportedSlotSize() {
        long[] sizes = new long[SlotSet.SLOTS];
        SlotSizes.decode(node.toCoordinator(Verb.SLOT_SIZES).requiredValue())
                .copyTo(sizes, slot -> slot == SLOT);
        return sizes[SLOT];
    }

    @Test
    void the_size_of_a_slot_is_reported_to_the_coordinator_periodically() {
        node.seconds(0.1);
        assertThat(reportedSlotSize()).isZero();
        node.becomesPrimary();
        node.client(put("a"));
        node.acknowledges("n2", 2);
        for (int halfSeconds = 0; halfSeconds < 22; halfSeconds++) {
            node.seconds(0.5);
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
        }
        assertThat(reportedSlotSize()).isPositive();
    }
}
