package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/** n1 becomes the primary of every slot at once. */
class ManySlotsTest {
    private static View everySlot() {
        View singleSlotView = view(5, 5, "n1", "n1");
        SlotSet all = SlotSet.parse("0-" + (SlotSet.SLOTS - 1));
        View.AssignedSlots assignedSlots =
                new View.AssignedSlots(singleSlotView.assignedSlots().get(0).assignment(), all);
        return new View(
                "c",
                "",
                5,
                3,
                100,
                singleSlotView.members(),
                List.of(assignedSlots),
                EpochGaps.NONE);
    }

    private static SlotReport[] reportsForAllSlots(long syncedTerm, long position) {
        return IntStream.range(0, SlotSet.SLOTS)
                .mapToObj(slot -> new SlotReport(slot, syncedTerm, position, false, false, 77))
                .toArray(SlotReport[]::new);
    }

    @Test
    void during_a_large_sync_to_a_majority_requests_can_still_be_refused_with_nothing_applied() {
        ScriptedNode node = ScriptedNode.in(everySlot());
        node.promiseFrom("n2", reportsForAllSlots(0, 0));
        node.client(put("a"));
        for (int halfSeconds = 0; halfSeconds < 12; halfSeconds++) {
            node.seconds(0.5);
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
        }
        assertThat(node.lastClientReply().errorCode()).isEqualTo("UNAVAILABLE");
    }

    @Test
    void the_source_of_every_slot_disconnects_while_most_slots_wait_to_be_fetched() {
        ScriptedNode node = ScriptedNode.in(everySlot());
        node.promiseFrom("n2", reportsForAllSlots(4, 9));
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT)).isNotEmpty();
        node.disconnect(node.to("n2"));
        assertThat(node.core.recovering()).isEqualTo(SlotSet.SLOTS);
        node.promiseFrom("n3", reportsForAllSlots(4, 9));
        assertThat(node.sentTo("n3", Verb.FETCH_SLOT)).isNotEmpty();
    }
}
