package io.ringkv.node.core.move;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.SlotSizes;

import org.junit.jupiter.api.Test;

/** n1 is the primary of one slot. */
class SizeReportTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    private long toldOfTheSlot() {
        long[] sizes = new long[SlotSet.SLOTS];
        SlotSizes.decode(node.toCoordinator(Verb.SLOT_SIZES).requiredValue())
                .copyTo(sizes, slot -> slot == SLOT);
        return sizes[SLOT];
    }

    @Test
    void the_coordinator_is_told_how_large_a_slot_is_after_a_while() {
        node.seconds(0.1);
        assertThat(toldOfTheSlot()).isZero();
        node.becomesPrimary();
        node.client(put("a"));
        node.acknowledges("n2", 2);
        for (int half = 0; half < 22; half++) {
            node.seconds(0.5);
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
        }
        assertThat(toldOfTheSlot()).isPositive();
    }
}
