package io.ringkv.protocol.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

class WholeNumberTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "+1",
                "01",
                "-01",
                "-0",
                "00",
                " 1",
                "1 ",
                "1.0",
                "1e3",
                "--1",
                "1-",
                "0x1",
                "\u00b2",
                "1\0",
                "9223372036854775808",
                "-9223372036854775809",
                "9999999999999999999",
                "-9999999999999999999",
                "18446744073709551617",
                "10000000000000000000"
            })
    void rejectsAnythingButACanonical64BitInteger(String text) {
        assertThat(WholeNumber.isNumber(bytes(text))).isFalse();
    }

    @Test
    void parsesBoundaryAndRandomValues() {
        for (long edge : new long[] {0, Long.MAX_VALUE, Long.MIN_VALUE}) {
            for (long number = edge - 20; number != edge + 20; number++) {
                assertReads(number);
            }
        }
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            assertReads(random.nextLong() >> random.nextInt(64));
        }
    }

    private static void assertReads(long number) {
        byte[] text = bytes(Long.toString(number));
        assertThat(WholeNumber.isNumber(text)).as("%d", number).isTrue();
        assertThat(WholeNumber.parse(text)).isEqualTo(number);
    }

    @Test
    void readsAPartOfALine() {
        byte[] line = bytes("*-12x");
        assertThat(WholeNumber.isNumber(line, 1, 4)).isTrue();
        assertThat(WholeNumber.parse(line, 1, 4)).isEqualTo(-12);
        assertThat(WholeNumber.isNumber(line, 1, 5)).isFalse();
        assertThat(WholeNumber.isNumber(line, 1, 2)).isFalse();
        assertThat(WholeNumber.isNumber(line, 1, 1)).isFalse();
    }

    /** Every text of up to four of these characters, against a pattern. */
    @Test
    void agreesWithAPatternOnAllShortTexts() {
        String characters = "-+019 .";
        for (int length = 0; length <= 4; length++) {
            for (int n = 0; n < Math.pow(characters.length(), length); n++) {
                StringBuilder text = new StringBuilder();
                for (int rest = n; text.length() < length; rest /= characters.length()) {
                    text.append(characters.charAt(rest % characters.length()));
                }
                assertThat(WholeNumber.isNumber(bytes(text.toString())))
                        .as("'%s'", text)
                        .isEqualTo(text.toString().matches("0|-?[1-9][0-9]*"));
            }
        }
    }
}
