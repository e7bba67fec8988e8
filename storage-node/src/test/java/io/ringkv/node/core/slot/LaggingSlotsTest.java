package io.ringkv.node.core.slot;

import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

class LaggingSlotsTest {
    private static final SlotSet IT = SlotSet.parse("" + SLOT);

    private final SlotTable slots = new SlotTable();
    private final LaggingSlots slotsBehind = new LaggingSlots(new Disk("n1", "d1"), slots);

    @Test
    void a_slot_is_behind_from_the_view_of_a_term_until_it_has_its_label() {
        View term5 = view(5, 5, "n2", "n2");
        assertThat(slotsBehind.in(View.none())).isEqualTo(SlotSet.NONE);
        assertThat(slotsBehind.in(term5)).isEqualTo(IT);
        slots.get(SLOT).markSynced(5, 0);
        assertThat(slotsBehind.in(term5)).isEqualTo(SlotSet.NONE);
        assertThat(slotsBehind.in(view(6, 6, "n3", "n2"))).isEqualTo(IT);
    }

    @Test
    void a_slot_is_behind_while_it_is_copied_whatever_its_label() {
        View term5 = view(5, 5, "n2", "n2");
        slots.get(SLOT).markSynced(5, 0);
        assertThat(slotsBehind.in(term5)).isEqualTo(SlotSet.NONE);
        slots.get(SLOT).startTransfer(5);
        assertThat(slotsBehind.in(term5)).isEqualTo(IT);
    }

    @Test
    void a_slot_that_this_disk_is_not_to_hold_is_not_behind() {
        LaggingSlots another = new LaggingSlots(new Disk("n1", "d9"), slots);
        assertThat(another.in(view(5, 5, "n2", "n2"))).isEqualTo(SlotSet.NONE);
    }
}
