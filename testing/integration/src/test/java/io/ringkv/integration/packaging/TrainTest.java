package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Tests {@code kv train} in an installation of its own. It needs the command {@code java-25}. */
@Tag("process")
@Tag("full")
class TrainTest {
    @TempDir
    private Path home = Path.of("");

    private Tool.Result onJava25(String command) {
        String java =
                "JAVA_HOME=$(dirname \"$(dirname \"$(readlink -f \"$(command -v java-25)\")\")\"); export JAVA_HOME; ";
        return Tool.run(home, "", Duration.ofMinutes(10), List.of("sh", "-c", java + command));
    }

    @Test
    void serversStartWithTheCacheUnlessTheirOptionsRuleItOut() throws IOException {
        Files.createDirectory(home.resolve("bin"));
        for (String file : List.of("bin/kv", "bin/jvm.options", "bin/jit.options")) {
            Files.copy(Tool.ROOT.resolve(file), home.resolve(file));
        }
        Files.createSymbolicLink(home.resolve("lib"), Tool.LIB);

        // The scratch server would refuse this setting, if it inherited it.
        String out =
                onJava25("KV_PEERS=malformed sh bin/kv train").assertSucceeded().out();

        Path cache = Path.of(out.strip().substring("created ".length()));
        assertThat(home.resolve("cds").toFile().list())
                .containsExactly(String.valueOf(cache.getFileName()));
        assertThat(classesOfANode("")).contains("NodeOptions source: shared objects file");
        assertThat(onJava25("KV_JAVA_OPTS=-Xlog:aot+codecache+init sh bin/kv node --version 2>&1")
                        .out())
                .as("machine code would tie the cache to this CPU")
                .contains("AOT Code Cache is empty");
        for (String options : List.of("-XX:+UseZGC", "-Xmx40g")) {
            assertThat(classesOfANode(options))
                    .contains("NodeOptions source: file:")
                    .doesNotContain("[error");
        }
        onJava25("KV_JAVA_OPTS=-XX:AOTCache=" + cache + " sh bin/kv --version").assertSucceeded();
    }

    private String classesOfANode(String options) {
        return onJava25("KV_JAVA_OPTS='-Xlog:class+load " + options
                        + "' sh bin/kv node --version 2>&1 | grep -E 'NodeOptions source|.error]'")
                .assertSucceeded()
                .out();
    }
}
