package io.ringkv.cli.command.line;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.shell.QuotedWords;
import io.ringkv.client.Fuzz;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LineFuzzTest {
    private static final List<String> LINES = List.of(
            "scan --match 'a*' --limit=3",
            "bin/kv put \"a\\x41\" --if='3.1' 'two  words'\r\n",
            "exit 3\n",
            "# remark",
            "PUT --length=1 -- k");

    @Test
    void theTokenizerRejectsAWordOrAdvances() {
        Fuzz.run(5_000, IllegalArgumentException.class, LINES, line -> {
            QuotedWords words = new QuotedWords(line, 0, line.length);
            while (words.hasNext()) {
                int before = words.position();
                words.next();
                assertThat(words.position()).isBetween(before + 1, line.length);
            }
        });
    }

    @Test
    void aSingleQuotedOptionValueRoundTrips() {
        Fuzz.run(2_000, LINES, input -> {
            String word = new String(input, UTF_8).replace("'", "");
            byte[] line = ("--match '" + word + "'").getBytes(UTF_8);
            QuotedWords words = new QuotedWords(line, 0, line.length);
            assertThat(words.next().text()).isEqualTo("--match");
            assertThat(words.next().text()).isEqualTo(word);
        });
    }

    @Test
    void anyLineOfAScriptIsClassified() {
        Fuzz.run(5_000, LINES, line -> {
            String text = new String(line, UTF_8);
            assertThat(ScriptLine.programPrefixLength(line)).isBetween(0, line.length);
            assertThat(text).endsWith(ScriptLine.stripProgramPrefix(text));
            assertThat(ScriptLine.isIgnored(line) && ScriptLine.isExit(line)).isFalse();
            if (ScriptLine.isExit(line)) {
                assertThat(new String(line, ISO_8859_1)).contains(ScriptLine.exitStatus(line));
            }
            if (ScriptLine.encodingProblem(line) == null) {
                assertThat(text.getBytes(UTF_8)).isEqualTo(line);
            }
        });
    }
}
