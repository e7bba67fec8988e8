package io.ringkv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

class OptionsTest {
    @Test
    void options_behave_like_a_map_in_insertion_order() {
        Random random = new Random(1);
        Map<Option, String> expected = new LinkedHashMap<>();
        Options options = Options.NONE;
        for (int step = 0; step < 2_000; step++) {
            Option option = Option.values()[random.nextInt(Option.values().length)];
            if (random.nextInt(4) == 0) {
                expected.put(option, "v" + step);
                options = options.with(option, "v" + step);
            } else {
                expected.remove(option);
                options = options.without(option);
            }

            assertThat(IntStream.range(0, options.size()).mapToObj(options::option))
                    .containsExactlyElementsOf(expected.keySet());
            Option probed = Option.values()[random.nextInt(Option.values().length)];
            assertThat(options.has(probed)).isEqualTo(expected.containsKey(probed));
            assertThat(options.get(probed)).isEqualTo(expected.get(probed));
        }
    }

    @Test
    void equal_options_have_the_same_values_in_the_same_order() {
        Options options = Options.NONE.with(Option.DB, "1").with(Option.GET, null);

        assertThat(options)
                .isEqualTo(options.with(Option.DB, "2").with(Option.DB, "1"))
                .hasSameHashCodeAs(options.with(Option.DB, "1"))
                .isNotEqualTo(options.with(Option.DB, "2"))
                .isNotEqualTo(options.without(Option.DB))
                .isNotEqualTo(options.without(Option.DB).with(Option.DB, "1"))
                .hasToString(" --db=1 --get");
    }

    @ParameterizedTest
    @CsvSource({
        "9223372036854775807, 9223372036854775807",
        "9223372036854775808, -1",
        "9223372036854775810, -1",
        "18446744073709551621, -1",
        "'', -1"
    })
    void a_number_must_fit_into_a_long(String text, long number) {
        assertThat(OptionKind.number(text)).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "5ms, 5000000",
        "5s, 5000000000",
        "5m, 300000000000",
        "5h, 18000000000000",
        "2562048h, -1",
        "5, -1",
        "ms, -1",
        "5mms, -1",
        "5sm, -1"
    })
    void a_duration_is_a_number_with_one_unit(String text, long nanos) {
        assertThat(OptionKind.nanos(text)).isEqualTo(nanos);
    }
}
