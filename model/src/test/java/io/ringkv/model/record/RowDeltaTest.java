package io.ringkv.model.record;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;

class RowDeltaTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private byte[] bytes(int length, int alphabet) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt(alphabet);
        }
        return bytes;
    }

    private static byte[] splice(byte[] row, int from, int to, byte[] inserted) {
        byte[] result = Arrays.copyOf(row, row.length - (to - from) + inserted.length);
        System.arraycopy(inserted, 0, result, from, inserted.length);
        System.arraycopy(row, to, result, from + inserted.length, row.length - to);
        return result;
    }

    @Test
    void a_delta_costs_little_more_than_the_changed_bytes() {
        byte[] before = bytes(1_000, 256);
        byte[] after = splice(before, 400, 400, bytes(20, 256));
        after[15]++;
        after[700]++;

        byte[] delta = Objects.requireNonNull(RowDelta.between(before, after));

        assertThat(delta.length).isLessThanOrEqualTo(50);
        assertThat(RowDelta.apply(before, delta)).isEqualTo(after);
    }

    @Test
    void any_edits_are_restored_exactly() {
        int withDelta = 0;
        for (int i = 0; i < 20_000; i++) {
            int alphabet = 1 << random.nextInt(9);
            byte[] before = bytes(random.nextInt(200), alphabet);
            byte[] after = before;
            for (int edits = random.nextInt(4); edits > 0; edits--) {
                int from = random.nextInt(after.length + 1);
                int to = Math.min(after.length, from + random.nextInt(12));
                after = splice(after, from, to, bytes(random.nextInt(12), alphabet));
            }
            byte[] delta = RowDelta.between(before, after);
            if (delta != null) {
                withDelta++;
                assertThat(2 * delta.length).isLessThanOrEqualTo(after.length);
                assertThat(RowDelta.apply(before, delta)).isEqualTo(after);
            }
        }
        assertThat(withDelta).isGreaterThan(10_000);
    }

    @Test
    void different_and_very_long_rows_have_no_delta() {
        assertThat(RowDelta.between(bytes(1_000, 256), bytes(1_000, 256))).isNull();
        byte[] longest = new byte[RowDelta.ROW_BYTES_MAX];
        byte[] tooLong = new byte[longest.length + 1];
        assertThat(RowDelta.apply(
                        longest, Objects.requireNonNull(RowDelta.between(longest, longest))))
                .isEqualTo(longest);
        assertThat(RowDelta.between(longest, tooLong)).isNull();
        assertThat(RowDelta.between(tooLong, longest)).isNull();
    }

    @Test
    void a_truncated_delta_or_row_is_detected() {
        byte[] before = bytes(300, 256);
        byte[] delta = Objects.requireNonNull(
                RowDelta.between(before, splice(before, 100, 105, bytes(9, 256))));

        for (int length = 0; length < delta.length; length++) {
            assertThat(RowDelta.apply(before, Arrays.copyOf(delta, length))).isNull();
        }
        assertThat(RowDelta.apply(Arrays.copyOf(before, 299), delta)).isNull();
    }
}
