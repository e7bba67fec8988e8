package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

@Tag("thorough")
class RandomKeyScenarioTest {
    private static final String FILL =
            "for _, prefix in ipairs(ARGV) do for i = 100, 499 do redis.call('set', prefix .. i, i) end end";

    private final Script script = new Script(Rules.ALL);
    private final RedisClient client = script.redis(script.cluster().nodes().get(0))
            .send("SELECT 1")
            .send("EVAL", FILL, "0", "cache:", "session:", "user:");

    private List<String> replies(int count) {
        script.waitFor("the replies", () -> client.received().size() == 2 + count);
        return client.received().subList(2, 2 + count);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RANDOMKEY", "EVAL return(redis.call('randomkey')) 0"})
    void every_part_of_a_database_is_sampled(String command) {
        IntStream.range(0, 100).forEach(i -> client.send(command));
        assertThat(replies(100))
                .map(key -> key.substring(0, key.length() - 2))
                .contains("cache:1", "cache:4", "session:1", "session:4", "user:1", "user:4");
    }

    @Test
    void a_script_gets_no_key_that_it_has_deleted() {
        client.send(
                "EVAL",
                "for i = 100, 499 do redis.call('del', 'cache:' .. i, 'user:' .. i) end local keys = {}"
                        + " for i = 1, 10 do keys[i] = redis.call('randomkey') end return keys",
                "0");
        assertThat(replies(1).get(0)).contains("session:").doesNotContain("cache:", "user:");
    }

    @Test
    void the_only_key_is_found_whichever_primary_is_asked_first() {
        String key = script.keyOf(script.cluster().nodes().get(1));
        client.send("SELECT 0").send("RANDOMKEY").send("SET", key, "1");
        IntStream.range(0, 20).forEach(i -> client.send("RANDOMKEY"));

        assertThat(replies(23).get(1)).isEqualTo("nil");
        assertThat(replies(23).subList(3, 23)).containsOnly(key);
    }

    @Test
    void a_key_is_found_behind_thousands_of_deleted_ones() {
        String tag = "{" + script.keys("tag", 1).get(0) + "}";
        client.send("SELECT 0")
                .send("SET", tag + "last", "1")
                .send(
                        "EVAL",
                        "for i = 1, 5000 do redis.call('set', KEYS[1] .. i, i) redis.call('del', KEYS[1] .. i) end",
                        "1",
                        tag)
                .send("RANDOMKEY");

        assertThat(replies(4).get(3)).isEqualTo(tag + "last");
    }
}
