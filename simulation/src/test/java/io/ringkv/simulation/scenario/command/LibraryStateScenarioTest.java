package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The variables of a function library last from call to call, and each call changes them once. */
class LibraryStateScenarioTest extends Scenario {
    private static final String LIBRARY = """
            #!lua name=counter
            local n, seen, encode = 0, {}, nil
            redis.register_function('count', function(keys, args)
              n = n + 1
              for i = 1, args[1] or 0 do end
              for i = 2, #args do redis.call('incr', args[i]) end
              return n
            end)
            redis.register_function('fail', function() n = n + 1 error('failed') end)
            redis.register_function('remember', function(keys, args)
              encode = encode or cjson.encode
              seen[seen] = seen
              seen[#seen + 1] = args[1]
              return encode({unpack(seen[seen])})
            end)
            """;

    private final SimHost node = replicas.get(0);

    @BeforeEach
    void load() {
        script.redis(node, "FUNCTION LOAD", LIBRARY);
        script.seconds(1);
    }

    private List<String> threeCalls(String arguments) {
        return replicas.stream()
                .map(via -> script.redis(via, "FCALL count 1 " + KEY + arguments))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " 1000000"})
    void a_short_or_long_function_counts_each_call_once(String steps) {
        assertThat(threeCalls(steps)).containsExactly("1", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000_000})
    void so_does_one_that_runs_again_for_its_undeclared_keys(int steps) {
        List<String> keys = replicas.stream().map(script::keyOf).toList();

        assertThat(threeCalls(" " + steps + " " + String.join(" ", keys)))
                .containsExactly("1", "2", "3");
    }

    @Test
    void short_calls_during_a_long_one_get_numbers_of_their_own() {
        String other = script.keyOf(node);
        RedisClient slow = script.redis(node).send("FCALL count 1 " + KEY + " 1000000");
        RedisClient quick = script.redis(node);
        for (int i = 0; i < 20; i++) {
            quick.send("FCALL count 1 " + other);
            script.seconds(0.0005);
        }
        script.waitFor(
                "all replies", () -> slow.received().size() + quick.received().size() == 21);

        List<String> all = new ArrayList<>(quick.received());
        all.addAll(slow.received());
        assertThat(all)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 21).mapToObj(Integer::toString).toList());
    }

    @Test
    void tables_and_the_changes_before_an_error_are_kept() {
        script.redis(node, "FCALL remember 1 " + KEY + " a");
        assertThat(script.redis(node, "FCALL fail 1 " + KEY)).contains("failed");

        assertThat(script.redis(node, "FCALL count 1 " + KEY + " 1000000")).isEqualTo("2");
        assertThat(script.redis(node, "FCALL remember 1 " + KEY + " b")).isEqualTo("[\"a\",\"b\"]");
    }

    @Test
    @Tag("slow")
    void loading_the_library_again_resets_them_on_every_node() {
        threeCalls("");
        script.redis(replicas.get(1), "FUNCTION LOAD REPLACE", LIBRARY);
        script.seconds(1);

        assertThat(threeCalls("")).containsExactly("1", "2", "3");
    }
}
