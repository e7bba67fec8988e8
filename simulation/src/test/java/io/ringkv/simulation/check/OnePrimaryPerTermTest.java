package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

class OnePrimaryPerTermTest {
    private final OnePrimaryPerTerm invariant = new OnePrimaryPerTerm();

    private static List<SlotTerms.Entry> serves(long term) {
        return List.of(new SlotTerms.Entry(term, SlotSet.parse("7")));
    }

    @Test
    void only_the_assigned_primary_serves_a_slot_in_a_term() {
        List<Disk> voters = List.of(new Disk("n1", "d1"), new Disk("n2", "d2"));
        Assignment assignment = new Assignment(5, "n1", 1, voters, List.of(), false, List.of());
        invariant.assigned(new View.AssignedSlots(assignment, SlotSet.parse("0-9")));
        invariant.activated("n1", serves(5));
        assertThatThrownBy(() -> invariant.activated("n2", serves(5)))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("whose primary is n1");
    }
}
