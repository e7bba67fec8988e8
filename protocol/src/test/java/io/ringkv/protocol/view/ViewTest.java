package io.ringkv.protocol.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.List;

class ViewTest {
    private static Assignment term(long term) {
        return new Assignment(
                term, "n1", 1, List.of(new Disk("n1", "d1")), List.of(), false, List.of());
    }

    private static View.AssignedSlots assigned(long term, String slots) {
        return new View.AssignedSlots(term(term), SlotSet.parse(slots));
    }

    private static View view(View.AssignedSlots... assignedSlots) {
        return new View("c", "", 1, 1, 100, List.of(), List.of(assignedSlots), EpochGaps.NONE);
    }

    @Test
    void assignments_are_ordered_by_their_first_slot() {
        View view = view(assigned(2, "7-9"), assigned(1, "0,20"));
        assertThat(view.assignedSlots()).containsExactly(assigned(1, "0,20"), assigned(2, "7-9"));
        assertThat(view.assignment(20)).isEqualTo(term(1));
        assertThat(view.assignment(8)).isEqualTo(term(2));
        assertThat(view.assignment(10)).isNull();
        assertThat(view.slots()).isEqualTo(SlotSet.parse("0,7-9,20"));
    }

    @Test
    void a_slot_cannot_be_assigned_twice() {
        assertThatThrownBy(() -> view(assigned(1, "0-5"), assigned(2, "5-9")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("slot 5");
    }

    @Test
    void changes_are_reported_per_slot_regardless_of_grouping() {
        View before = view(assigned(1, "0-9"), assigned(2, "10-19"), assigned(3, "30"));
        View after = view(assigned(2, "5-14"), assigned(1, "0-4,15-19"), assigned(4, "40"));
        assertThat(after.changedSince(before)).isEqualTo(SlotSet.parse("5-9,15-19,30,40"));
        assertThat(before.changedSince(after)).isEqualTo(after.changedSince(before));
        assertThat(after.changedSince(after).isEmpty()).isTrue();
        assertThat(after.changedSince(View.none())).isEqualTo(after.slots());
    }
}
