package io.ringkv.model.cluster;

import static io.ringkv.protocol.view.MemberState.UP;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

class StartPhaseTest {
    private static final Disk SELF = new Disk("n1", "d1");
    private static final SlotSet OWN = SlotSet.parse("0-9");

    private static StartPhase phase(
            MemberState self, MemberState other, long incarnation, SlotSet behind) {
        List<Member> members = List.of(
                new Member("n1", "d1", 1, "n1", 7, "", 1, self, 0, false),
                new Member("n2", "d2", 1, "n2", 7, "", 1, other, 0, false));
        List<Disk> voters = List.of(SELF, new Disk("n2", "d2"));
        View.AssignedSlots assigned = new View.AssignedSlots(
                new Assignment(5, "n2", 1, voters, List.of(), false, List.of()), OWN);
        View view = new View("k1", "", 5, 2, 100, members, List.of(assigned), EpochGaps.NONE);
        return StartPhase.of(view, SELF, incarnation, behind);
    }

    @Test
    void a_saved_view_does_not_count_as_joined() {
        assertThat(StartPhase.of(View.none(), SELF, 1, SlotSet.NONE)).isEqualTo(StartPhase.JOINING);
        assertThat(phase(UP, UP, 2, SlotSet.NONE)).isEqualTo(StartPhase.JOINING);
        assertThat(phase(MemberState.JOINING, UP, 1, SlotSet.NONE)).isEqualTo(StartPhase.JOINING);
        assertThat(phase(UP, UP, 1, SlotSet.NONE)).isEqualTo(StartPhase.SERVING);
    }

    @Test
    void a_node_is_syncing_while_its_slots_lag_unless_another_node_is_down() {
        assertThat(phase(UP, UP, 1, OWN)).isEqualTo(StartPhase.SYNCING);
        assertThat(phase(UP, UP, 1, SlotSet.parse("10"))).isEqualTo(StartPhase.SERVING);
        assertThat(phase(UP, MemberState.DOWN, 1, OWN)).isEqualTo(StartPhase.SERVING);
    }
}
