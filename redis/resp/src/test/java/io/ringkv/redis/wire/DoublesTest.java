package io.ringkv.redis.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

class DoublesTest {
    private static double parse(String text) {
        return Doubles.parse(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void a_decimal_number_of_any_length_is_rounded_correctly() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(1, 21), 0, 10).forEach(text::append);
            text.insert(random.nextInt(text.length() + 1), i % 3 == 0 ? "" : ".")
                    .insert(0, i % 2 == 0 ? "" : "-");
            assertThat(parse(text.toString()))
                    .as("%s", text)
                    .isEqualTo(Double.valueOf(text.toString()));
        }
    }

    @Test
    void other_text_is_no_number() {
        assertThat(List.of("", "-", ".", "-.", "1..", "1.2.3", "1-", " 1"))
                .allMatch(text -> Double.isNaN(parse(text)));
    }

    @Test
    void a_short_decimal_number_is_printed_with_its_own_digits() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            long bound = (long) Math.pow(10, random.nextInt(16));
            String text = BigDecimal.valueOf(random.nextLong(-bound, bound), random.nextInt(7))
                    .stripTrailingZeros()
                    .toPlainString();

            assertThat(Doubles.text(parse(text))).asString().isEqualTo(text);
        }
    }
}
