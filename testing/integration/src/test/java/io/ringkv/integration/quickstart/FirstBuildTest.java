package io.ringkv.integration.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The first start in a fresh clone, which builds for minutes. A script stands in for Maven. */
@Tag("process")
class FirstBuildTest {
    @TempDir
    private Path clone;

    @BeforeEach
    void createClone() throws IOException {
        Files.copy(Tool.ROOT.resolve("quickstart.sh"), clone.resolve("quickstart.sh"));
        Files.createDirectory(clone.resolve("bin"));
        program("bin/kv", "echo \"kv $*\"");
    }

    private void program(String name, String text) throws IOException {
        Path file = Files.writeString(clone.resolve(name), "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Tool.Result start() {
        return Tool.run(clone, "", clone.resolve("quickstart.sh").toString(), "status");
    }

    @Test
    void itReportsTheProgressOfTheBuild() throws IOException {
        program("mvnw", """
                echo '[INFO] Building RingKV hashing 0.1.0                             [2/11]'
                echo '[INFO] Building jar: /a/jar'
                echo '[INFO] Building RingKV protocol 0.1.0                            [3/11]'
                mkdir -p distribution/target/lib && touch distribution/target/lib/kv.classes""");
        Tool.Result first = start();
        assertThat(first.out()).isEqualTo("kv quickstart status\n");
        assertThat(first.errLines())
                .hasSize(3)
                .endsWith(
                        "quickstart: part 2 of 11: RingKV hashing",
                        "quickstart: part 3 of 11: RingKV protocol");
        assertThat(start().err()).as("the second start").isEmpty();
    }

    @Test
    void aBuildThatFailsIsExplainedAndNothingStarts() throws IOException {
        program("mvnw", "echo '[ERROR] there is no network'; exit 1");
        Tool.Result failed = start();
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.out()).isEmpty();
        assertThat(failed.err()).endsWith("[ERROR] there is no network\n");
    }
}
