package io.ringkv.integration.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs short {@code kv bench} loads against a cluster that requires a login. */
@Tag("process")
@Tag("full")
class BenchTest extends SharedClusterTestBase {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static Path password;

    @BeforeAll
    static void requireLogin() throws IOException {
        password = Files.writeString(cluster.dir().resolve("password"), "s3cret");
        String file = "--new-password-file=" + password;
        Tool.kv(cluster.dir(), server(), "", "users", "set", file, "admin", "on", "~*", "+@all")
                .assertEveryNodeConfirmed();
        kv("users", "set", "default", "off").assertEveryNodeConfirmed();
    }

    @AfterAll
    static void allowAnonymousAgain() {
        kv("users", "set", "default", "on").assertEveryNodeConfirmed();
        assertThat(Tool.kv(cluster.dir(), server(), "", "users", "delete", "admin")
                        .exitCode())
                .isZero();
    }

    private static String server() {
        return "127.0.0.1:" + node.port();
    }

    private static String[] asAdmin(String... words) {
        List<String> all = new ArrayList<>(Arrays.asList(words));
        all.addAll(1, List.of("--user=admin", "--password-file=" + password));
        return all.toArray(String[]::new);
    }

    private static Tool.Result kv(String... words) {
        return Tool.kv(cluster.dir(), server(), "", asAdmin(words));
    }

    @Test
    void a_run_measures_reads_and_writes_and_deletes_only_its_own_keys() {
        assertThat(kv("put", "kv-bench:mine", "x").exitCode()).isZero();
        Tool.Result run = kv(
                "bench",
                "--duration=1s",
                "--connections=3",
                "--keys=50",
                "--rate=100",
                "--value-bytes=1..3000",
                "--output=json");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out())
                .contains("\"errors\":0,", "\"rate\":100,", "\"value-bytes\":\"1..3000\"")
                .contains("{\"operation\":\"read\",", "{\"operation\":\"write\",");
        assertThat(run.err()).contains("wrote 50 keys").doesNotContain("requests/s");
        assertThat(kv("scan", "kv-bench:").out()).isEqualTo("kv-bench:mine\n");
    }

    @Test
    void a_stopped_run_deletes_its_keys() throws Exception {
        String before = kv("count", "kv-bench:").out();
        Path err = cluster.dir().resolve("bench.err");
        List<String> command = new ArrayList<>(List.of(Tool.KV));
        command.addAll(Arrays.asList(asAdmin(
                "bench", "--server=" + server(), "--duration=1h", "--keys=50", "--rate=50")));
        Process process = Tool.builder(cluster.dir(), command)
                .redirectOutput(cluster.dir().resolve("bench.out").toFile())
                .redirectError(err.toFile())
                .start();
        try {
            Await.until(
                    "the benchmark has started",
                    TIMEOUT,
                    () -> Files.readString(err).contains("wrote 50 keys"));
            process.destroy();
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(kv("count", "kv-bench:").out()).isEqualTo(before);
    }
}
