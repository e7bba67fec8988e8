package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The Java library and {@code kv} of the latest release work with the servers of this build. */
@Tag("process")
class ReleasedClientsTest extends SharedClusterTestBase {
    private static final Release RELEASE = Release.V0_2_0;
    private static final Pattern JSON_FIELD = Pattern.compile("\"([^\"]+)\":");

    @TempDir
    private static Path home;

    private static String releasedKv;

    @BeforeAll
    static void install() throws IOException {
        releasedKv = RELEASE.install(home).toString();
    }

    private static String coordinator() {
        return "127.0.0.1:" + cluster.coordinator().port();
    }

    private static Tool.Result run(String input, String words) {
        List<String> command =
                new ArrayList<>(List.of(releasedKv, "--server=" + coordinator(), "--timeout=60s"));
        command.addAll(words.isEmpty() ? List.of() : List.of(words.split(" ")));
        return Tool.run(home, input, Tool.TIMEOUT, command);
    }

    private static String released(String words) {
        Tool.Result result = run("", words);
        assertThat(result.exitCode()).as("%s: %s", words, result.err()).isZero();
        return result.out();
    }

    @Test
    void the_library_makes_every_kind_of_call() throws IOException {
        Path program = home.resolve("Program.java");
        try (InputStream source = RELEASE.open("Program.java")) {
            Files.copy(source, program);
        }
        Tool.Result ran = Tool.run(
                home,
                "",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                home.resolve("lib") + "/*",
                program.toString(),
                coordinator());
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(ran.out()).isEqualTo("""
                get 1
                compareAndSet true
                ifAbsent ConflictException
                increment 42
                append 3
                expire true
                timeToLive true
                persist true
                delete true
                exists false
                batch 2
                scan [lib:{c}items, lib:{c}owner]
                count 1
                follow lib:followed=v
                deleteAll 3
                """);
    }

    @Test
    void kv_reads_writes_and_makes_a_backup_that_this_build_accepts() {
        assertThat(released("--version")).contains(RELEASE.version());
        Tool.Result lines = run("""
                put kv:a 40 --ttl 1h
                incr kv:a --by 2
                put kv:b gone
                delete kv:b
                get kv:b
                """, "");
        assertThat(lines.exitCode())
                .as("the last key is not found; " + lines.err())
                .isEqualTo(1);
        assertThat(released("get kv:a")).isEqualTo("42");
        assertThat(released("export kv:")).contains("\"key\":\"kv:a\"").hasLineCount(1);

        String backup = released("backup create backups").strip();
        Tool.Result verified = Tool.kv(
                home,
                coordinator(),
                "",
                "backup",
                "verify",
                home.resolve(backup).toString());
        assertThat(verified.exitCode()).as(verified.err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "nodes", "ring", "coordinators", "explain k", "users"})
    void kv_inspects_the_cluster_and_this_build_prints_the_same_json_fields(String command) {
        List<String> fields = fields(
                Await.exitCode(0, () -> run("", command + " --output=json")).out());
        assertThat(fields).isNotEmpty();
        assertThat(fields(Tool.kv(home, coordinator(), "", (command + " --output=json").split(" "))
                        .out()))
                .containsAll(fields);
    }

    private static List<String> fields(String json) {
        return JSON_FIELD.matcher(json).results().map(field -> field.group(1)).toList();
    }
}
