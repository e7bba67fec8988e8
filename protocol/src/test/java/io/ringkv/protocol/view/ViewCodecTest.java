package io.ringkv.protocol.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;

class ViewCodecTest {
    private static final Disk N1 = new Disk("n1", "d1");
    private static final Disk N2 = new Disk("n2", "d2");

    private static View view() {
        Assignment even = new Assignment(7, "n1", 42, List.of(N1, N2), List.of(), false, List.of());
        Assignment odd = new Assignment(
                9,
                "n2",
                43,
                List.of(N2),
                List.of(N1),
                true,
                List.of(
                        new TermReplicaSet(3, List.of(N1)),
                        new TermReplicaSet(5, List.of(N1, N2))));
        BitSet evenSlots = new BitSet();
        BitSet oddSlots = new BitSet();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            (slot % 2 == 0 ? evenSlots : oddSlots).set(slot);
        }
        List<View.AssignedSlots> assignedSlots = List.of(
                new View.AssignedSlots(odd, SlotSet.of(oddSlots)),
                new View.AssignedSlots(even, SlotSet.of(evenSlots)));
        Member n1 = new Member("n1", "d1", 42, "127.0.0.1", 5001, "a", 2, MemberState.UP, 3, false);
        Member n2 = new Member("n2", "d2", 43, "::1", 5002, "", 1, MemberState.DOWN, 0, true);
        return new View(
                "c1",
                "",
                9,
                3,
                100,
                List.of(n1, n2),
                assignedSlots,
                new EpochGaps(List.of(new EpochGaps.Gap(3, 5), new EpochGaps.Gap(7, 7))),
                List.of(new Coordinator("c1", "10.0.0.1", 5000), new Coordinator("c2", "::1", 6)));
    }

    @Test
    void a_view_survives_a_round_trip() {
        View view = view();
        View decoded = ViewCodec.decode(ViewCodec.encode(view));
        assertThat(decoded.members()).isEqualTo(view.members());
        assertThat(decoded.epoch()).isEqualTo(9);
        assertThat(decoded.clusterId()).isEqualTo("c1");
        assertThat(decoded.clusterName()).isEmpty();
        assertThat(decoded.coordinators()).isEqualTo(view.coordinators()).hasSize(2);
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            assertThat(decoded.assignment(slot)).isEqualTo(view.assignment(slot));
        }
    }

    @Test
    void an_older_view_without_coordinators_is_decoded() {
        String before = "cluster c n 1 3 100\nmember n1 d1 1 h 1 - 1 UP 0 whole\n";
        View decoded = ViewCodec.decode(before.getBytes(StandardCharsets.UTF_8));
        assertThat(decoded.coordinators()).isEmpty();
        assertThat(decoded.members()).hasSize(1);
    }

    @Test
    void the_cluster_port_is_an_optional_last_field() {
        View view = view();
        Member n1 = view.members().get(0).withClusterPort(15001);
        View with = new View(
                "c1",
                "",
                9,
                3,
                100,
                List.of(n1),
                view.assignedSlots(),
                view.gaps(),
                view.coordinators());
        String text = new String(ViewCodec.encode(with), StandardCharsets.UTF_8);
        assertThat(text).contains("\nmember n1 d1 42 127.0.0.1 5001 a 2 UP 3 whole 15001\n");
        assertThat(ViewCodec.decode(ViewCodec.encode(with)).members()).containsExactly(n1);
        assertThat(new String(ViewCodec.encode(view), StandardCharsets.UTF_8))
                .contains("\nmember n1 d1 42 127.0.0.1 5001 a 2 UP 3 whole\n");
    }

    @Test
    void readers_of_format_1_skip_the_slots_of_databases_1_to_15() {
        String text = new String(ViewCodec.encode(view()), StandardCharsets.UTF_8);
        assertThat(text).contains("\nunassigned - slots 16384,16386,").doesNotContain("16383,");
        for (String line : text.split("\n", -1)) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("slots") || words[0].equals("unassigned")) {
                assertThat(SlotSet.parse(words[1]).without(SlotSet.HASH_SLOTS).isEmpty())
                        .isTrue();
            }
        }
    }

    @Test
    void slots_that_are_served_alike_share_one_assignment() {
        View decoded = ViewCodec.decode(ViewCodec.encode(view()));
        assertThat(decoded.assignment(0)).isSameAs(decoded.assignment(16382));
    }

    @Test
    void a_view_before_the_cluster_has_formed_has_no_assignments() {
        View decoded = ViewCodec.decode(ViewCodec.encode(View.none()));
        assertThat(decoded.formed()).isFalse();
        assertThat(decoded.primaryOf(5)).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "cluster c",
                "nonsense here",
                "cluster c n 1 3 100\nmember n1 d1",
                "cluster c n 1 3 100\ncoordinator c1 host",
                "cluster c n 1 3 100\ncoordinator c1 host port",
                "cluster c n 1 3 100\nmember n1 d1 1 h 1 - 1 UP 0 doubt",
                "cluster c n 1 3 100\nslots 0-9 1 n1 1 n1/d1 - doubt",
                "cluster c n 1 3 100\nslots 0-9 1 n1 1 n1/d1 - sure\nslots 9 1 n1 2 n1/d1 - sure"
            })
    void a_malformed_view_is_rejected(String text) {
        assertThatThrownBy(() -> ViewCodec.decode(text.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_set_of_slots_is_printed_as_ranges() {
        BitSet bits = new BitSet();
        bits.set(0, 13);
        bits.set(15);
        bits.set(16380, 16384);
        assertThat(SlotSet.of(bits)).hasToString("0-12,15,16380-16383");
        assertThat(SlotSet.parse("0-12,15,16380-16383")).isEqualTo(SlotSet.of(bits));
        assertThat(SlotSet.parse("-").isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5-3", "16399", "0-16399", "x", "", "1,,2"})
    void a_malformed_slot_set_is_rejected(String text) {
        assertThatThrownBy(() -> SlotSet.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
