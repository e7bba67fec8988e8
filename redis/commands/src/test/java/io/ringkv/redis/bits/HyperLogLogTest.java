package io.ringkv.redis.bits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

class HyperLogLogTest {
    /** The largest size has turned dense on the way, and is then changed without being decoded. */
    @ParameterizedTest
    @ValueSource(ints = {1, 300, 20_000})
    void adding_in_steps_gives_the_same_string_as_adding_at_once(int size) throws RespException {
        List<byte[]> elements = IntStream.range(0, size)
                .mapToObj(i -> ("element" + i).getBytes(UTF_8))
                .toList();
        byte[] stored = Objects.requireNonNull(HyperLogLog.add(null, List.of()));
        for (int from = 0; from < size; from += 7) {
            byte[] changed =
                    HyperLogLog.add(stored, elements.subList(from, Math.min(size, from + 7)));
            stored = changed == null ? stored : changed;
        }

        assertThat(stored).isEqualTo(HyperLogLog.add(null, elements));
        assertThat(HyperLogLog.add(stored, elements)).isNull();
        HyperLogLog decoded = new HyperLogLog();
        decoded.merge(stored);
        assertThat(decoded.count()).isCloseTo(size, withinPercentage(3));
    }
}
