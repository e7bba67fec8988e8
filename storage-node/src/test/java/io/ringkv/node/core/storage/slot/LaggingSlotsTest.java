package io.ringkv.node.core.storage.slot;

import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

class LaggingSlotsTest {
    private static final SlotSet ONLY_SLOT = SlotSet.parse("" + SLOT);

    private final SlotTable slots = new SlotTable();
    private final LaggingSlots lagging = new LaggingSlots(new Disk("n1", "d1"), slots);

    @Test
    void a_slot_lags_from_the_start_of_a_term_until_it_is_synced_in_that_term() {
        View term5 = view(5, 5, "n2", "n2");
        assertThat(lagging.in(View.none())).isEqualTo(SlotSet.NONE);
        assertThat(lagging.in(term5)).isEqualTo(ONLY_SLOT);
        slots.get(SLOT).markSynced(5, 0);
        assertThat(lagging.in(term5)).isEqualTo(SlotSet.NONE);
        assertThat(lagging.in(view(6, 6, "n3", "n2"))).isEqualTo(ONLY_SLOT);
    }

    @Test
    void a_slot_lags_during_a_transfer_whatever_its_synced_term() {
        View term5 = view(5, 5, "n2", "n2");
        slots.get(SLOT).markSynced(5, 0);
        assertThat(lagging.in(term5)).isEqualTo(SlotSet.NONE);
        slots.get(SLOT).startTransfer(5);
        assertThat(lagging.in(term5)).isEqualTo(ONLY_SLOT);
    }

    @Test
    void a_slot_that_is_not_assigned_to_this_disk_does_not_lag() {
        LaggingSlots another = new LaggingSlots(new Disk("n1", "d9"), slots);
        assertThat(another.in(view(5, 5, "n2", "n2"))).isEqualTo(SlotSet.NONE);
    }
}
