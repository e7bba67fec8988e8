package io.ringkv.script;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** Scripts that run one after another in one engine get byte for byte the same replies as in Redis. */
class ScriptRepliesTest {
    private static final long BYTES_MAX = 64 << 20;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void scripts_get_the_same_replies_as_in_redis(boolean resp3) {
        ScriptEngine engine = new ScriptEngine(BYTES_MAX);
        List<ScriptCase> rows = ScriptCase.all();
        assertThat(rows).hasSizeGreaterThan(150);
        SoftAssertions softly = new SoftAssertions();
        for (ScriptCase row : rows) {
            softly.assertThat(row.reply(engine, resp3))
                    .as(row.script())
                    .isEqualTo(row.expected(resp3));
        }
        softly.assertAll();
    }
}
