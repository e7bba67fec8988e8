package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests the class data sharing (CDS) archive, which halves the startup time of a single command, and shortens that of
 * servers.
 */
@Tag("process")
@Tag("full")
class ClassArchiveTest {
    @TempDir
    Path home;

    @BeforeEach
    void install() throws IOException {
        Path kv = Path.of(Tool.KV).toAbsolutePath();
        Files.createDirectory(home.resolve("bin"));
        Files.copy(kv, home.resolve("bin/kv"));
        Files.copy(kv.resolveSibling("jvm.options"), home.resolve("bin/jvm.options"));
        Files.createSymbolicLink(
                home.resolve("lib"),
                kv.resolveSibling("../distribution/target/lib").normalize());
    }

    private List<String> cached(String ending) throws IOException {
        Path cache = home.resolve("cds");
        if (!Files.isDirectory(cache)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(cache)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ending))
                    .toList();
        }
    }

    /** Each dump would use a second of CPU time in the background, while the user runs the first commands. */
    @Test
    void onlyOneOfManyConcurrentFirstCommandsCreatesTheArchive() throws IOException {
        String command = "sh bin/kv exists k --server 127.0.0.1:1 --timeout 100ms";
        // A stub that precedes the system's sync in PATH, and records which files exist when it is
        // called.
        Path sync = Files.createDirectory(home.resolve("tools")).resolve("sync");
        Files.writeString(sync, "#!/bin/sh\nls '" + home + "/cds' >'" + home + "/synced'\n");
        assertThat(sync.toFile().setExecutable(true)).isTrue();
        // At its low priority, the dump would hardly run on a busy machine.
        Path nice = Files.writeString(sync.resolveSibling("nice"), "#!/bin/sh\nexec \"$@\"\n");
        assertThat(nice.toFile().setExecutable(true)).isTrue();
        String tools = "PATH='" + sync.getParent() + "':$PATH; export PATH; ";
        String killed =
                "sh bin/kv get k --server 127.0.0.1:1 --timeout 30s & c=$!; sleep 2; kill $c;"
                        + " wait $c; ps -eo args | grep '[K]v get k --server 127.0.0.1:1 ' | wc -l";
        assertThat(Tool.run(home, "", "sh", "-c", tools + killed).out().strip())
                .as("killing the first command also ends its child processes")
                .isEqualTo("0");
        Tool.run(home, "", "sh", "-c", tools + (command + " & ").repeat(5) + "wait");
        Await.until(
                "the archive is there",
                Duration.ofSeconds(120),
                () -> cached(".jsa").size() == 1 && cached(".making").isEmpty());
        assertThat(Files.readAllLines(home.resolve("synced")))
                .as("the archive is synced before it is renamed")
                .anyMatch(name -> name.matches(".*\\.jsa\\.[0-9]+"))
                .noneMatch(name -> name.endsWith(".jsa"));
        assertThat(flagsOfANode("")).contains(cached(".jsa"));
        assertThat(flagsOfANode("-XX:+IgnoreUnrecognizedVMOptions -XX:AOTMode=off"))
                .as("the JVM would refuse the archive together with an AOT option")
                .contains("SharedArchiveFile")
                .doesNotContain(cached(".jsa"));
    }

    @Test
    void a_server_that_cannot_write_to_the_installation_uses_the_archive_of_the_package()
            throws IOException {
        Tool.Result dump = Tool.run(home, "", "env", "RINGKV_DUMP_CLASSES=yes", "sh", "bin/kv");
        assertThat(dump.exitCode()).as("%s", dump).isZero();
        // Root may write anywhere, so a stub refuses instead.
        Path mkdir = Files.createDirectory(home.resolve("tools")).resolve("mkdir");
        Files.writeString(mkdir, "#!/bin/sh\nexit 1\n");
        assertThat(mkdir.toFile().setExecutable(true)).isTrue();

        assertThat(cached("")).hasSize(1);
        // With this option, the JVM prints no flags unless it accepts the archive.
        assertThat(flagsOfANode("-Xshare:on")).contains(cached(".jsa"));
    }

    private String flagsOfANode(String options) {
        return Tool.run(
                        home,
                        "",
                        "env",
                        // A service's environment differs from that of the shell.
                        "TZ=UTC-13",
                        "PATH=" + home.resolve("tools") + ":" + System.getenv("PATH"),
                        "KV_JAVA_OPTS=-XX:+PrintFlagsFinal " + options,
                        "sh",
                        "bin/kv",
                        "node",
                        "--help")
                .err();
    }
}
