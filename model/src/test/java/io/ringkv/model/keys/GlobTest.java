package io.ringkv.model.keys;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;

/** Patterns match the same keys as in Redis. */
class GlobTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @CsvSource({
        "*, '', true",
        "*, abc, true",
        "a*c, abbbc, true",
        "a*c, abbbd, false",
        "**a, a, true",
        "a?c, abc, true",
        "a?c, ac, false",
        "h[ae]llo, hallo, true",
        "h[ae]llo, hillo, false",
        "h[^e]llo, hallo, true",
        "h[^e]llo, hello, false",
        "h[a-c]llo, hbllo, true",
        "h[c-a]llo, hbllo, true",
        "h[a-c]llo, hdllo, false",
        "[\\]]x, ]x, true",
        "[], a, false",
        "[abc, b, true",
        "\\*, *, true",
        "\\*, a, false",
        "a\\, a\\, true",
        "'', '', true",
        "'', a, false",
        "abc*, ab, false",
        "[a-, -, true"
    })
    void a_pattern_matches(String pattern, String key, boolean matches) {
        assertThat(new Glob(bytes(pattern)).matches(bytes(key))).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({"user:*, user:", "a\\*b?, a*b", "[ab], ''", "abc, abc", "a\\, a"})
    void the_prefix_is_shared_by_all_matching_keys(String pattern, String prefix) {
        assertThat(new Glob(bytes(pattern)).prefix()).isEqualTo(bytes(prefix));
    }

    /** A naive backtracking matcher would need exponential time. */
    @Test
    void many_wildcards_match_in_bounded_time() {
        Glob glob = new Glob(bytes("a*".repeat(500) + "b"));
        assertThat(glob.matches(bytes("a".repeat(1_000)))).isFalse();
    }
}
