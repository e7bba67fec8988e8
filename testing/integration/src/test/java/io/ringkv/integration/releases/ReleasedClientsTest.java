package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The Java library and {@code kv} of the previous release work with the servers of this build. */
class ReleasedClientsTest extends SharedClusterTestBase {
    private static final Pattern JSON_FIELD = Pattern.compile("\"([^\"]+)\":");

    private final Release release = Release.V0_5_0;
    private final Path home;
    private final String releasedKv;

    ReleasedClientsTest() throws IOException {
        home = Files.createTempDirectory(cluster.dir(), release.version());
        releasedKv = release.install(home).toString();
    }

    private static String coordinator() {
        return "127.0.0.1:" + cluster.coordinator().port();
    }

    private Tool.Result run(String input, String words) {
        List<String> command = new ArrayList<>(List.of(releasedKv, "--server=" + coordinator()));
        command.addAll(words.isEmpty() ? List.of() : List.of(words.split(" ")));
        return Tool.run(home, input, Tool.TIMEOUT, command);
    }

    private String released(String words) {
        Tool.Result result = run("", words);
        assertThat(result.exitCode()).as("%s: %s", words, result.err()).isZero();
        return result.out();
    }

    @Test
    void its_program_runs_with_its_library_and_with_that_of_this_build() throws IOException {
        JavaApi library = JavaApi.installedIn(home);
        ReleasedProgram program = ReleasedProgram.compile(release, "Program", library, home);
        try (InputStream in = release.open("Program.out")) {
            String expected = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (JavaApi each : List.of(library, JavaApi.ofThisBuild())) {
                Tool.kv(home, coordinator(), "", "FLUSHALL").assertSucceeded();
                assertThat(program.run(each, coordinator())).isEqualTo(expected);
            }
        }
    }

    @Test
    void kv_reads_writes_and_makes_a_backup_that_this_build_accepts() {
        assertThat(released("--version")).contains(release.version());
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

        // A setting that no release knows.
        Tool.kv(home, coordinator(), "", "config", "set", "maxmemory", "0").assertSucceeded();
        // It also makes the cluster record that its users have explicit rules.
        Tool.kv(home, coordinator(), "", "users", "set", "reader", "+@read").assertSucceeded();
        String backup = released("backup create backups").strip();
        Tool.kv(home, coordinator(), "", "users", "delete", "reader").assertSucceeded();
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
        List<String> fields =
                fields(run("", command + " --output=json").assertSucceeded().out());
        assertThat(fields).isNotEmpty();
        assertThat(fields(Tool.kv(home, coordinator(), "", (command + " --output=json").split(" "))
                        .out()))
                .containsAll(fields);
    }

    private static List<String> fields(String json) {
        return JSON_FIELD.matcher(json).results().map(field -> field.group(1)).toList();
    }
}
