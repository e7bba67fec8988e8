package io.ringkv.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Mutated scripts from the reply table must finish with a reply or a ScriptException. They reach the parsers of Lua, of
 * its patterns and formats, and of cjson, cmsgpack and struct.
 */
class ScriptFuzzTest {
    private static final int ROUNDS = 6_000;
    private static final List<String> TOKENS = List.of(
            "",
            "-1",
            "0",
            "2147483648",
            "1e308",
            "0/0",
            "nil",
            "{}",
            "%",
            "[",
            "]",
            "(",
            "\\",
            "\\255",
            "\\0",
            "\"",
            "..",
            ",",
            " end ",
            "\\221\\255\\255\\255\\255",
            "\\\\ud800",
            "[[",
            "--");

    @Test
    @Timeout(120)
    void a_mutated_script_runs_or_is_rejected() {
        List<ScriptCase> rows = ScriptCase.all();
        ScriptEngine engine = new ScriptEngine(1 << 20);
        SplittableRandom random = new SplittableRandom(1);
        int replies = 0;
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder source =
                    new StringBuilder(rows.get(random.nextInt(rows.size())).script());
            int from = random.nextInt(source.length() + 1);
            source.replace(
                    from, from + random.nextInt(3), TOKENS.get(random.nextInt(TOKENS.size())));
            int[] checks = {0};
            BooleanSupplier stop = () -> ++checks[0] > 10;
            try {
                Script script = engine.compile(ScriptCase.bytes(source.toString()), stop);
                engine.run(script, List.of(), List.of(), new InMemoryCommands(), stop, false);
                replies++;
            } catch (ScriptException | StoppedException refused) {
                assertThat(refused).hasMessageMatching("(?s).+");
            } catch (RuntimeException | StackOverflowError e) {
                fail(source.toString(), e);
            }
        }
        assertThat(replies).isGreaterThan(ROUNDS / 20);
    }
}
