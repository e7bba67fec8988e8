package io.ringkv.node.core.service.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.SplittableRandom;

class CursorTextTest {
    private static final Scope ALL = new Scope(0, new byte[0]);

    /** Positions after this many writes to random slots, whose latest terms are any of ten epochs. */
    private static Positions positions(int keys) {
        SplittableRandom random = new SplittableRandom(1);
        long[] written = new long[Slots.COUNT];
        for (int i = 0; i < keys; i++) {
            written[random.nextInt(Slots.COUNT)]++;
        }
        Positions positions = new Positions();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            positions.set(slot, new Version(17 + 5 * random.nextInt(10), written[slot]));
        }
        return positions;
    }

    @Test
    void a_cursor_has_the_positions_of_all_slots() {
        Positions before = positions(1_000_000);
        Positions after = CursorText.decode("c", ALL, CursorText.encode("c", ALL, before));
        assertThat(after.encode(SlotSet.ALL)).isEqualTo(before.encode(SlotSet.ALL));
    }

    @Test
    void a_cursor_is_short() {
        assertThat(CursorText.encode("c", ALL, new Positions())).hasSizeLessThan(400);
        assertThat(CursorText.encode("c", ALL, positions(1_000_000))).hasSizeLessThan(32_000);
    }

    @Test
    void a_cursor_is_valid_only_for_its_own_cluster_database_and_prefix() {
        byte[] cursor = CursorText.encode("c", ALL, positions(10));
        byte[] nothing = new Positions().encode(SlotSet.ALL);
        assertThat(CursorText.decode("d", ALL, cursor).encode(SlotSet.ALL)).isEqualTo(nothing);
        Scope other = new Scope(0, new byte[] {'a'});
        assertThat(CursorText.decode("c", other, cursor).encode(SlotSet.ALL)).isEqualTo(nothing);
    }

    @Test
    void half_a_cursor_is_refused() {
        byte[] cursor = CursorText.encode("c", ALL, positions(1_000));
        byte[] half = Arrays.copyOf(cursor, cursor.length / 2);
        assertThatThrownBy(() -> CursorText.decode("c", ALL, half))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("cursor is invalid");
    }
}
