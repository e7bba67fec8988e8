package io.ringkv.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

@DisabledOnOs(OS.WINDOWS)
class LineOutputTest {
    private final List<String> messages = new ArrayList<>();

    private void pipe(String text, String program) throws IOException {
        try (LineOutput output = LineOutput.toProgram(program, messages::add)) {
            output.stream().print(text);
        }
    }

    @Test
    void aProgramGetsTheWholeOutput(@TempDir Path dir) throws IOException {
        Path seen = dir.resolve("seen");
        pipe("one\ntwo\n", "cat > '" + seen + "'");
        assertThat(seen).hasContent("one\ntwo\n");
        assertThat(messages).isEmpty();
    }

    @Test
    void aProgramThatFailsIsNamedWithItsExitCode() throws IOException {
        pipe("value", "exit 7");
        assertThat(messages).containsExactly("'exit 7' failed with exit code 7");
    }

    @Test
    void aProgramThatStopsReadingHasNotFailed() throws IOException {
        pipe("line\n".repeat(100_000), "head -c 1 > /dev/null");
        assertThat(messages).isEmpty();
    }

    @Test
    void aProgramKilledBySigintIsNotReported() throws IOException {
        pipe("value", "kill -INT $$");
        assertThat(messages).isEmpty();
    }
}
