package io.ringkv.redis.bits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

class HyperLogLogTest {
    /** The largest size has turned dense on the way, and is then changed without being decoded. */
    @ParameterizedTest
    @CsvSource({"1, 1", "300, 7", "1500, 1", "20000, 1", "20000, 7"})
    void adding_in_steps_gives_the_same_string_as_adding_at_once(int size, int step)
            throws RespException {
        List<byte[]> elements = IntStream.range(0, size)
                .mapToObj(i -> ("element" + i).getBytes(UTF_8))
                .toList();
        byte[] stored = Objects.requireNonNull(HyperLogLog.add(null, List.of()));
        for (int from = 0; from < size; from += step) {
            byte[] changed = HyperLogLog.add(
                    ByteBuffer.wrap(stored), elements.subList(from, Math.min(size, from + step)));
            stored = changed == null ? stored : changed;
        }

        assertThat(stored).isEqualTo(HyperLogLog.add(null, elements));
        assertThat(HyperLogLog.add(ByteBuffer.wrap(stored), elements)).isNull();
        HyperLogLog decoded = new HyperLogLog();
        decoded.merge(ByteBuffer.wrap(stored));
        assertThat(HyperLogLog.count(ByteBuffer.wrap(stored))).isEqualTo(decoded.count());
        assertThat(decoded.count()).isCloseTo(size, withinPercentage(3));
    }

    @Test
    void merging_dense_strings_gives_that_of_all_their_elements() throws RespException {
        List<byte[]> elements = IntStream.range(0, 40_000)
                .mapToObj(i -> ("element" + i).getBytes(UTF_8))
                .toList();
        HyperLogLog union = new HyperLogLog();

        for (List<byte[]> part :
                List.of(elements.subList(0, 25_000), elements.subList(15_000, 40_000))) {
            union.merge(ByteBuffer.wrap(Objects.requireNonNull(HyperLogLog.add(null, part))));
        }

        assertThat(union.encode()).isEqualTo(HyperLogLog.add(null, elements));
    }
}
