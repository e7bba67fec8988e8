package io.ringkv.model.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;

class DecimalNumberTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String sum(String left, String right) {
        assertThat(DecimalNumber.isNumber(bytes(left))).as(left).isTrue();
        assertThat(DecimalNumber.isNumber(bytes(right))).as(right).isTrue();
        byte[] sum = DecimalNumber.sum(bytes(left), bytes(right));
        return sum == null ? "infinite" : new String(sum, StandardCharsets.US_ASCII);
    }

    /** The results of INCRBYFLOAT on Redis 7.0.15, x86-64. */
    @ParameterizedTest
    @CsvSource(textBlock = """
                    3, 1.0, 4
                    4, 0.1, 4.1
                    10.50, 0.1, 10.6
                    10.6, 5.0e3, 5010.60000000000000009
                    0.1, 0.2, 0.3
                    1e5, 1, 100001
                    -0.1, 0.1, 0
                    .5, 5., 5.5
                    +1, 1, 2
                    0, 1e-17, 0.00000000000000001
                    0, 5e-18, 0
                    0, 4e-18, 0
                    0, 1e-4940, 0
                    0, -0.0, 0
                    -1, -0.5, -1.5
                    18446744073709551615, 1, 18446744073709551616
                    18446744073709551616, 1.5, 18446744073709551618
                    9007199254740993, 0.5, 9007199254740993.5
                    4460182770440001593, 88490.05675541007076390, 4460182770440090083
                    30406.33935082700918429, 6278314744523580143, 6278314744523610549.5
                    0.80, -239.480, -238.67999999999999999
                    0.0875217184719, -1694313968266667358, -1694313968266667357.875
                    -0.6807915752839, -716.632, -717.3127915752839
                    -6886183710159224706, 991.892, -6886183710159223714
                    -572.792, 0.744816, -572.047184
                    -19e-8, 3516723173199664692, 3516723173199664692
                    -402422204.29226446, 7e-10, -402422204.29226445930544287
                    -0.869720573, 55e17, 5499999999999999999
                    220.694, -32420.62767442697077058, -32199.93367442697076974
                    -9e-1, 392839615.2823136, 392839614.38231360001373105
                    -0.0549233003755043, -0.49, -0.5449233003755043
                    944.767, 4e-19, 944.76700000000000002
                    -1497373166783613018, 157037658.11374903, -1497373166626575359.875
                    -73.47, -63816.10240979043010157, -63889.57240979043010043
                    0.5115, -311236373.8939761, -311236373.38247609999962151
                    35e-4, -783894261.8703341, -783894261.86683409998659045
                    56197.42989126840257086, -24e-18, 56197.42989126840257086
                    891600370.0843675, -574.348, 891599795.73636749997967854
                    -2952225622301071832, 9028.80741964778280817, -2952225622301062803.25
                    76e0, -54e-15, 75.999999999999946
                    -70226.39107535028597340, -38139.28366195140552009, -108365.67473730169149349
                    -676941071.1507676, -835.615, -676941906.7657675999798812
                    -1736059556994121963, 0.652591023597, -1736059556994121962.375
                    301932877.62637854, 0.96, 301932878.58637853999971412
                    -93455.75600614484574180, -331629412.793677, -331722868.54968314483994618
                    0.96260, 5312838411147592542, 5312838411147592543
                    -655.444, -61e-17, -655.44400000000000062
                    -410374147.5760578, 844006687.3922935, 433632539.81623570001102053
                    """)
    void sumsHaveTheSameDigitsAsInRedis(String left, String right, String sum) {
        assertThat(sum(left, right)).isEqualTo(sum);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " 1",
                "1 ",
                "x",
                "nan",
                "1e",
                "e1",
                ".",
                "-",
                "+-1",
                "1,5",
                "1.5.",
                "1f",
                "1d",
                "1e5000",
                "-1e5000",
                "1e-5000",
                "1e999999999",
                "1e9999999999"
            })
    void rejectsNonNumbersAndNumbersOutOfRange(String text) {
        assertThat(DecimalNumber.isNumber(bytes(text))).isFalse();
    }

    @Test
    void refusesATextThatIsTooLongWithoutReadingIt() {
        assertThat(DecimalNumber.isNumber(bytes("1".repeat(1 << 20)))).isFalse();
    }

    @Test
    void infinityIsANumberButNotAValidSum() {
        assertThat(sum("inf", "1")).isEqualTo("infinite");
        assertThat(sum("1", "-Infinity")).isEqualTo("infinite");
        assertThat(sum("-inf", "inf")).isEqualTo("infinite");
        assertThat(sum("1e4932", "1e4932")).isEqualTo("infinite");
    }

    @Test
    void largeSumsHaveAllTheirDigits() {
        assertThat(sum("1.5", "1e400")).hasSize(401).startsWith("10000000000000000000281880683947");
        assertThat(sum("1e400", "-1e400")).isEqualTo("0");
    }
}
