package io.ringkv.protocol.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Formats;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

class ViewChangeTest {
    private static final Assignment ON_N1 = on("n1", 1);
    private static final Assignment ON_N2 = on("n2", 1);

    private static Assignment on(String primary, long term) {
        List<Disk> voters = List.of(new Disk(primary, "d"));
        return new Assignment(term, primary, 1, voters, List.of(), false, List.of());
    }

    private static Member member(String id, MemberState state) {
        return new Member(id, "d", 1, id, 5000, "", 1, state, 0, false);
    }

    private static View view(
            String cluster, long epoch, List<Member> members, Map<Assignment, String> slots) {
        List<View.AssignedSlots> assignedSlots = new ArrayList<>();
        slots.forEach((assignment, ownSlots) ->
                assignedSlots.add(new View.AssignedSlots(assignment, SlotSet.parse(ownSlots))));
        return new View(cluster, "", epoch, 1, 100, members, assignedSlots, EpochGaps.NONE);
    }

    private static final View BEFORE = view(
            "c",
            7,
            List.of(member("n1", MemberState.UP), member("n2", MemberState.UP)),
            Map.of(ON_N1, "0-9", ON_N2, "10-19"));

    private static String change(View view) {
        return new String(ViewCodec.encodeChange(BEFORE, view), StandardCharsets.UTF_8);
    }

    private static View applied(View before, View view) {
        return ViewCodec.decodeChange(before, ViewCodec.encodeChange(before, view));
    }

    @Test
    void a_change_contains_only_the_changed_members_and_slots() {
        View view = view(
                "c",
                8,
                List.of(member("n1", MemberState.UP), member("n2", MemberState.DOWN)),
                Map.of(ON_N1, "0-9", ON_N2, "10-17", on("n1", 8), "18-19"));
        assertThat(change(view).lines())
                .containsExactly(
                        "change 7",
                        "cluster c - 8 1 100 " + Formats.CURRENT,
                        "member n2 d 1 n2 5000 - 1 DOWN 0 whole",
                        "slots 18-19 8 n1 1 n1/d - sure");
        assertThat(ViewCodec.encode(applied(BEFORE, view))).isEqualTo(ViewCodec.encode(view));
    }

    @Test
    void a_change_lists_all_coordinators_and_drops_the_removed_ones() {
        View one = withCoordinators(BEFORE, 8, "c1", "c2");
        View other = withCoordinators(BEFORE, 9, "c1", "c3");
        View applied = applied(one, other);
        assertThat(applied.coordinators()).extracting(Coordinator::id).containsExactly("c1", "c3");
        assertThat(ViewCodec.encode(applied)).isEqualTo(ViewCodec.encode(other));
        assertThat(applied(other, withCoordinators(BEFORE, 10)).coordinators()).isEmpty();
    }

    private static View withCoordinators(View view, long epoch, String... ids) {
        List<Coordinator> coordinators = new ArrayList<>();
        for (String id : ids) {
            coordinators.add(new Coordinator(id, id, 5000));
        }
        return new View(
                view.clusterId(),
                "",
                epoch,
                1,
                100,
                view.members(),
                view.assignedSlots(),
                EpochGaps.NONE,
                coordinators);
    }

    @Test
    void slots_that_get_an_existing_assignment_share_its_object() {
        View view = view("c", 8, BEFORE.members(), Map.of(ON_N1, "0-12", ON_N2, "13-19"));
        View applied = applied(BEFORE, view);
        assertThat(applied.assignedSlots()).hasSize(2);
        assertThat(applied.assignment(12)).isSameAs(BEFORE.assignment(0));
    }

    @Test
    void a_change_cannot_assign_a_slot_twice() {
        String change =
                "change 7\ncluster c - 8 1 100\nslots 3-5 8 n1 1 n1/d - sure\nslots 5-6 8 n2 1 n2/d - sure\n";
        assertThatThrownBy(() ->
                        ViewCodec.decodeChange(BEFORE, change.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("slot 5 is assigned twice");
    }

    @Test
    void slot_sets_with_equal_assignments_are_merged() {
        List<View.AssignedSlots> assignedSlots = List.of(
                new View.AssignedSlots(ON_N1, SlotSet.parse("0-3")),
                new View.AssignedSlots(on("n1", 1), SlotSet.parse("7-9")));
        View view = new View("c", "", 8, 1, 100, BEFORE.members(), assignedSlots, EpochGaps.NONE);
        assertThat(view.assignedSlots())
                .containsExactly(new View.AssignedSlots(ON_N1, SlotSet.parse("0-3,7-9")));
        assertThat(view.changedSince(BEFORE)).isEqualTo(SlotSet.parse("4-6,10-19"));
    }

    @Test
    void a_change_lists_removed_members_and_unassigned_slots() {
        View view = view("c", 8, List.of(member("n1", MemberState.UP)), Map.of(ON_N1, "0-5"));
        assertThat(change(view)).contains("gone n2\n", "unassigned 6-19\n");
        assertThat(ViewCodec.encode(applied(BEFORE, view))).isEqualTo(ViewCodec.encode(view));
    }

    @Test
    void a_change_applies_only_to_its_base_view() {
        View other = view("c", 6, BEFORE.members(), Map.of(ON_N1, "0-9"));
        View foreign = view("other", 7, BEFORE.members(), Map.of(ON_N1, "0-9"));
        View next = view("c", 8, BEFORE.members(), Map.of(ON_N2, "0-9"));
        byte[] change = ViewCodec.encodeChange(BEFORE, next);
        for (View wrong : List.of(other, foreign, next)) {
            assertThatThrownBy(() -> ViewCodec.decodeChange(wrong, change))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("not a change of the view");
        }
    }

    @Test
    void the_creation_of_the_cluster_is_a_change_too() {
        View beforeCreation = view("", 3, List.of(), Map.of());
        View first = view("c", 4, BEFORE.members(), Map.of());
        assertThat(ViewCodec.encode(applied(beforeCreation, first)))
                .isEqualTo(ViewCodec.encode(first));
    }

    @Test
    void a_change_and_a_full_view_are_not_interchangeable() {
        byte[] change = ViewCodec.encodeChange(BEFORE, BEFORE);
        assertThatThrownBy(() -> ViewCodec.decode(change))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ViewCodec.decodeChange(BEFORE, ViewCodec.encode(BEFORE)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void applying_random_changes_reproduces_each_view() {
        Random random = new Random(17);
        View current = random(random, 1);
        for (int epoch = 2; epoch < 300; epoch++) {
            View next = random(random, epoch);
            current = applied(current, next);
            assertThat(ViewCodec.encode(current)).isEqualTo(ViewCodec.encode(next));
        }
    }

    private static View random(Random random, long epoch) {
        Map<Assignment, BitSet> slots = new LinkedHashMap<>();
        for (int slot = 0; slot < 40; slot++) {
            if (random.nextInt(8) > 0) {
                Assignment one = on("n" + random.nextInt(3), random.nextInt(3));
                slots.computeIfAbsent(one, a -> new BitSet()).set(slot);
            }
        }
        Map<Assignment, String> text = new LinkedHashMap<>();
        slots.forEach((one, ownSlots) -> text.put(one, SlotSet.of(ownSlots).toString()));
        List<Member> members = new ArrayList<>();
        for (String id : List.of("n0", "n1", "n2")) {
            if (random.nextBoolean()) {
                MemberState state = random.nextBoolean() ? MemberState.UP : MemberState.DOWN;
                members.add(member(id, state));
            }
        }
        return view("c", epoch, members, text);
    }
}
