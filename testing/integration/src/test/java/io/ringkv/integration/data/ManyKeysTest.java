package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.KeyPage;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.client.WriteOptions;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tests scans, exports and loads, through {@code kv} and the Java library. */
@Tag("process")
@Tag("full")
class ManyKeysTest extends SharedClusterTestBase {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static Tool.Result kv(String... arguments) {
        return Tool.kv(
                cluster.dir(),
                "",
                Stream.concat(Stream.of("--server=127.0.0.1:" + node.port()), Stream.of(arguments))
                        .toList());
    }

    private static RingKvClient client() {
        return RingKvClient.connect(String.join(
                ",",
                cluster.nodes().stream().map(one -> "127.0.0.1:" + one.port()).toList()));
    }

    private static Path file(String name, String... lines) throws IOException {
        return Files.write(cluster.dir().resolve(name), List.of(lines));
    }

    @BeforeEach
    void deleteAllKeys() {
        assertThat(kv("delete-all", "--yes").exitCode()).isZero();
    }

    /** Covers text, binary data, line endings and an expiry. */
    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "csv", "resp"})
    void anExportIsLoadedAgainAsItWas(String format) throws Exception {
        byte[] bytes = {'b', 0, -1, '\n', '"', ',', '\r'};
        long until = System.currentTimeMillis() + 3_600_000;
        try (RingKvClient client = client()) {
            client.put("a b", "with, \"quotes\"\nand lines").join();
            client.put(bytes, bytes).join();
            client.put("empty", "").join();
            client.put("lasts", "an hour", WriteOptions.DEFAULT.timeToLive(Duration.ofHours(1)))
                    .join();
        }
        Path file = export(format, "all.");
        assertThat(kv("delete-all", "--yes").out()).contains("4");
        assertThat(kv("count").out()).isEqualTo("0\n");
        assertThat(kv("load", file.toString()).err())
                .contains(format.equals("resp") ? "loaded 4 commands" : "loaded 4 keys");
        assertThat(export(format, "again.")).hasSameBinaryContentAs(file);
        try (RingKvClient client = client()) {
            assertThat(client.get(bytes).join().orElseThrow().bytes()).isEqualTo(bytes);
            Duration left =
                    client.get("lasts").join().orElseThrow().timeToLive().orElseThrow();
            assertThat(System.currentTimeMillis() + left.toMillis())
                    .isCloseTo(until, expiryTolerance());
        }
    }

    private static Path export(String format, String name) {
        Path file = cluster.dir().resolve(name + format);
        String command = "\"$0\" export --server 127.0.0.1:" + node.port() + " --format=" + format
                + " > " + file;
        Tool.Result export = Tool.run(cluster.dir(), "", "sh", "-c", command, Tool.KV);
        assertThat(export.err()).contains("exported 4 keys");
        return file;
    }

    private static org.assertj.core.data.Offset<Long> expiryTolerance() {
        return org.assertj.core.api.Assertions.within(60_000L);
    }

    @Test
    void aMalformedFileReportsWhereToResume() throws IOException {
        String file = file("some.txt", "k1 one", "k2 two", "broken", "k3 three").toString();
        Tool.Result broken = kv("load", file);
        assertThat(broken.exitCode()).isEqualTo(4);
        assertThat(broken.err()).contains("entry 3").contains("resume with --skip 2");
        assertThat(kv("scan").out()).isEqualTo("k1\nk2\n");
        file("some.txt", "k1 other", "k2 other", "k3 three");
        assertThat(kv("load", file, "--skip=2").err()).contains("loaded 1 keys");
        assertThat(kv("get", "k1").out()).isEqualTo("one");
        assertThat(kv("get", "k3").out()).isEqualTo("three");
    }

    /** Several requests are in flight at once, so a rejected entry does not prevent later ones from being written. */
    @Test
    void aRejectedEntryReportsWhatWasWritten() throws IOException {
        String file = file("long.txt", "k1 one", "k2 " + "x".repeat(2 << 20), "k3 three")
                .toString();
        Tool.Result refused = kv("load", file);
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err()).contains("entry 2", "k2", "all others are");
        assertThat(kv("get", "k3").out()).isEqualTo("three");
        assertThat(kv("get", "k1").out()).isEqualTo("one");
    }

    @Test
    void keysAreFilteredAndSorted() throws IOException {
        kv(
                "load",
                file("keys.txt", "user:2 x", "user:10 x", "user:1 x", "cart:1 x")
                        .toString());
        assertThat(kv("scan", "user:").out()).isEqualTo("user:1\nuser:10\nuser:2\n");
        assertThat(kv("scan", "--reverse", "--limit=2").out()).isEqualTo("user:2\nuser:10\n");
        assertThat(kv("scan", "--match=*:1").out()).isEqualTo("cart:1\nuser:1\n");
        assertThat(kv("scan", "--from=user:10", "--to=user:2").out()).isEqualTo("user:10\n");
        assertThat(kv("scan", "user:", "--after=user:10", "--output=json").out())
                .isEqualTo("[\"user:2\"]\n");
        assertThat(kv("count", "user:").out()).isEqualTo("3\n");
        assertThat(kv("scan", "user:", "--from=a").exitCode()).isEqualTo(2);
    }

    /**
     * Each key is returned exactly once, although the contacted node, which is also a primary, dies during the scan.
     */
    @Test
    void aScanSurvivesTheLossOfANode() throws IOException {
        TreeSet<String> expected = new TreeSet<>();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            expected.add("key" + i);
            lines.add("key" + i + " x");
        }
        kv("load", file("many.txt", lines.toArray(String[]::new)).toString());
        List<String> found = new ArrayList<>();
        try (RingKvClient client = client()) {
            Optional<ScanOptions> next =
                    Optional.of(ScanOptions.ALL.withLimit(100).withTimeout(TIMEOUT));
            while (next.isPresent()) {
                KeyPage page = client.scan(next.get()).join();
                page.keys()
                        .forEach(one -> found.add(new String(one.key(), StandardCharsets.UTF_8)));
                next = page.next();
                if (found.size() == 1_000) {
                    node.kill9();
                }
            }
        }
        assertThat(found).containsExactlyElementsOf(expected);
    }
}
