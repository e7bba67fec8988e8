package io.ringkv.script;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares with a real redis-server: {@code scripts.txt} must match its replies, and random scripts must get the same
 * replies from it and from the engine.
 */
@Tag("machine")
class RealRedisComparisonTest {
    private static final int SCRIPTS = 5_000;
    private static final List<String> NO_KEYS = List.of("0");

    private static RedisServer redis;

    @BeforeAll
    static void startRedis() throws IOException, InterruptedException {
        redis = RedisServer.start();
    }

    @AfterAll
    static void stopRedis() throws IOException, InterruptedException {
        if (redis != null) {
            redis.close();
        }
    }

    @Test
    void the_table_matches_the_replies_of_redis() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (int version : new int[] {2, 3}) {
            redis.send(List.of("HELLO", Integer.toString(version)));
            for (ScriptCase row : ScriptCase.all()) {
                softly.assertThat(redis.eval(row.script(), row.words()))
                        .as(row.script())
                        .isEqualTo(row.expected(version == 3));
            }
        }
        redis.send(List.of("HELLO", "2"));
        softly.assertAll();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void random_scripts_get_the_same_replies(long seed) throws IOException {
        RandomScripts scripts = new RandomScripts(seed);
        ScriptEngine engine = new ScriptEngine(64 << 20);
        List<String> different = new ArrayList<>();
        for (int i = 0; i < SCRIPTS; i++) {
            String script = scripts.next();
            String reply = ScriptCase.reply(engine, script, NO_KEYS, false);
            String expected = redis.eval(script, NO_KEYS);
            if (!withoutNanSign(reply).equals(withoutNanSign(expected))) {
                different.add(script + "\n" + reply + "instead of " + expected);
            }
        }
        assertThat(different).isEmpty();
    }

    /** Java does not distinguish NaNs by their sign. */
    private static String withoutNanSign(String reply) {
        return reply.contains("nan")
                ? reply.replace("-nan", "nan").replaceAll("\\$\\d+", "")
                : reply;
    }
}
