package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.json.ForeignDocument;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

class ForeignDocumentTest {
    private static ForeignDocument of(String text) {
        return new ForeignDocument(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"price":19.90}         | {"price":19.9}          | true
            [1e-07, 100, 2.0, -0.0] | [1e-7,1E2,2,0]          | true
            "\\u001B\\/\\u00e9"     | "\\u001b/é"             | true
            {"a":{"x":1,"y":2},"b":0} | {"b":0,"a":{"y":2,"x":1}} | true
            [1,2]                   | [2,1]                   | false
            [1,2]                   | [12]                    | false
            [[1],2]                 | [[1,2]]                 | false
            {"a":"b"}               | {"b":"a"}               | false
            9007199254740993        | 9007199254740992        | false
            "1"                     | 1                       | false
            """)
    void documents_are_compared_by_value(String first, String second, boolean isEqual) {
        assertThat(Arrays.equals(of(first).comparable(), of(second).comparable()))
                .isEqualTo(isEqual);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [19.90,0.0,100e-2,0.00012,18446744073709551615,"12345678901234567890123"] | ''
            100000000000000000000000  | ''
            12345678901234567890123   | 12345678901234567890123 becomes 1.2345678901234568e22
            [1,0.12345678901234567891] | 0.12345678901234567891 becomes 0.12345678901234568
            1e-99999999999            | 1e-99999999999 becomes 0.0
            """)
    void a_number_that_loses_digits_is_described(String text, String rounding) {
        assertThat(of(text).rounding()).isEqualTo(rounding);
    }

    @Test
    void a_document_that_cannot_be_stored_has_a_reason() {
        assertThat(of("[1e999]").problem()).isEqualTo("invalid JSON: number out of range");
        assertThat(of("[".repeat(128) + "]".repeat(128)).problem()).isEmpty();
        assertThat(of("[".repeat(129) + "]".repeat(129)).problem()).contains("128 levels");
    }
}
