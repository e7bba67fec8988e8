package io.ringkv.search.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.stream.Stream;

class ExpressionTest {
    private final TestIndex index =
            new TestIndex("SCHEMA n NUMERIC s TAG gone TAG", 1).with("key n 6 s Tea odd-name 2");

    private String evaluate(String expression) throws RespException {
        return index.aggregate(
                        "* LOAD 1 odd-name APPLY `" + expression + "` AS result PARAMS 2 p 4")
                .replaceAll("^.* result |]]$", "");
    }

    @TestFactory
    Stream<DynamicTest> operators_have_the_usual_precedence() {
        return Table.results(this::evaluate, """
                1 + 2 * 3 - @n / 4 -> 5.5
                10-2-3 -> 5
                2 ^ 3 ^ 2 -> 512
                -(1 + 2) * -@n -> 18
                7 % $p -> 3
                @odd\\-name * .5e1 -> 10
                1 / 3 -> 0.333333333333
                1e30 -> 1e+30
                2 ^ 40 -> 1099511627776
                1 / 0 -> nan
                -inf < 0 -> 1
                1 || 0 && 0 -> 1
                1 + 1 == 2 && !(@n <= 5) -> 1
                @n > '10' -> 0
                '6' > '10' -> 1
                @s == "Tea" && @s != 1 -> 1
                'it\\'s' -> it's
                null == NULL -> 1
                null < 1 || null >= 1 -> 0
                exists(@gone) && @gone > 1 -> 0
                case(exists(@gone), @gone, 'none') -> none""");
    }

    @TestFactory
    Stream<DynamicTest> functions_work_on_numbers_strings_and_points() {
        return Table.results(this::evaluate, """
                abs(-2) + ceil(0.1) + floor(1.9) + sqrt(16) -> 8
                log(exp(2)) -> 2
                log2(2 ^ 29) == 29 -> 1
                log2(0) -> -inf
                sqrt(@s) -> nan
                to_number('1e2') -> 100
                strlen(to_str(1.50)) -> 3
                UPPER(@s) -> TEA
                lower('ÄB') -> Äb
                lower(1) -> nil
                strlen('ä') -> 2
                startswith(@s, 'Te') -> 1
                contains('banana', 'ana') -> 2
                substr('kettle', 1, 3) -> ett
                substr('kettle', -3, -1) -> tl
                substr('kettle', 9, 1) ->
                format('%s: %s%% %s', @s, @n, null) -> Tea: 6% (null)
                split(' a b,, c ') -> [a b c]
                split('-a-;b|c', ';|', '-') -> [a b c]
                geodistance('0,0', '0,1') -> 111226.3
                geodistance(0, 0, '0,1') == geodistance('0,0', 0, 1) -> 1
                geodistance(0, 0, 0, 1) -> 111226.3
                geodistance('0,0', 'nowhere') -> nan""");
    }

    @TestFactory
    Stream<DynamicTest> times_are_in_utc() {
        return Table.results(expression -> evaluate(expression.replace("T0", "1709647629")), """
                timefmt(T0) -> 2024-03-05T14:07:09Z
                timefmt(T0, '%c|%A %B %j|%D %r %z|%s') -> Tue Mar  5 14:07:09 2024|Tuesday March 065|03/05/24 02:07:09 PM +0000|1709647629
                timefmt(T0, '%Y%m%d%H%M%S') -> 20240305140709
                timefmt(inf) -> nil
                parsetime('2024-03-05T14:07:09Z', '%FT%TZ') -> 1709647629
                parsetime('20240305 15:07:09+01:00', '%Y%m%d %T%z') -> 1709647629
                parsetime('20240305 15:37:09+0130', '%Y%m%d %T%z') -> 1709647629
                parsetime('5 mar 24 2:07:09 pm', '%d %b %y %r') -> 1709647629
                parsetime('2024-02-30', '%F') -> nil
                parsetime('soon', '%F') -> nil
                timefmt(minute(T0)) -> 2024-03-05T14:07:00Z
                timefmt(hour(T0)) -> 2024-03-05T14:00:00Z
                timefmt(day(T0)) -> 2024-03-05T00:00:00Z
                timefmt(month(T0)) -> 2024-03-01T00:00:00Z
                format('%s %s %s', year(T0), monthofyear(T0), dayofmonth(T0)) -> 2024 2 5
                format('%s %s', dayofweek(T0), dayofyear(T0)) -> 2 64
                year(-1) -> nil""");
    }

    @TestFactory
    Stream<DynamicTest> a_bad_expression_fails() {
        return Table.errors(this::evaluate, """
                1 + -> Syntax error at offset 3
                (1 -> Syntax error
                1 2 -> Syntax error
                'open -> Syntax error
                tea -> unknown symbol `tea`
                $none -> No such parameter `none`
                abs(1, 2) -> cannot take 2 arguments
                matched_terms() -> does not support the function `matched_terms`
                @s + 1 -> Could not convert `Tea` to a number
                @s < 1 -> Could not convert `Tea` to a number
                strlen(@n) -> expected a string
                format('%s') -> Not enough arguments
                format('%d', 1) -> Unknown format specifier
                to_str(split('a')) -> a list
                timefmt(0, '%Q') -> does not support `%Q`""");
    }

    @Test
    void the_size_of_an_expression_is_limited() throws RespException {
        int nesting = ExpressionParser.DEPTH_MAX - 1;
        assertThat(evaluate("abs(".repeat(nesting) + "1" + ")".repeat(nesting))).isEqualTo("1");
        assertThat(evaluate("1+".repeat(29_999) + "1")).isEqualTo("30000");

        for (String level : List.of("(", "!", "-", "2^", "abs(")) {
            assertThat(Table.errorOf(this::evaluate, level.repeat(10_000) + "1"))
                    .contains("nested at most 64");
        }
        assertThat(Table.errorOf(
                        this::evaluate, "1".repeat(PipelineBuilder.EXPRESSION_BYTES_MAX + 1)))
                .contains("at most 65536 bytes");
        assertThat(Table.errorOf(
                        this::evaluate,
                        "timefmt(0, '" + "x".repeat(TimeFormat.BYTES_MAX + 1) + "')"))
                .contains("at most 256 bytes");
    }
}
