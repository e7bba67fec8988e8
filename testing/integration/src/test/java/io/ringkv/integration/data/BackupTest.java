package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.WriteOptions;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** Backs up a cluster under write load, and restores the backup into another cluster. */
@Tag("process")
@Tag("full")
class BackupTest {
    private static final int KEYS = 2_000;
    private static final String LIBRARY =
            "#!lua name=greetings\nserver.register_function('greet', function() return 7 end)";
    private static final WriteOptions LONG_TIMEOUT =
            WriteOptions.DEFAULT.withTimeout(Duration.ofSeconds(30));

    @TempDir
    Path dir;

    private static String address(RealCluster cluster) {
        return "127.0.0.1:" + cluster.nodes().get(0).port();
    }

    private static void fill(RingKvClient client) {
        for (int database = 0; database < 2; database++) {
            RingKvClient inDatabase = client.database(database);
            CompletableFuture.allOf(IntStream.range(0, KEYS)
                            .mapToObj(i -> inDatabase.put("key" + i, "value " + i, LONG_TIMEOUT))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
        client.put("lasts", "a day", LONG_TIMEOUT.timeToLive(Duration.ofDays(1)))
                .join();
        client.put(new byte[] {0, -1, '\n'}, new byte[] {-1, 0}).join();
    }

    /** Repeatedly writes a number to one key, and only then to a second key on another node. */
    private static CompletableFuture<Void> writeSequence(RingKvClient client, AtomicBoolean stop) {
        return CompletableFuture.runAsync(() -> {
            for (int i = 1; !stop.get(); i++) {
                client.put("first", "" + i, LONG_TIMEOUT).join();
                client.put("second", "" + i, LONG_TIMEOUT).join();
            }
        });
    }

    private static void assertFunctionAndSetting(RealServer node) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            assertThat(wire.call("FCALL", "greet", "0")).isEqualTo(":7\r\n");
            assertThat(wire.call("CONFIG", "GET", "notify-keyspace-events")).endsWith("xE\r\n");
        }
    }

    private static int number(RingKvClient client, String key) {
        return Integer.parseInt(client.get(key).join().orElseThrow().text());
    }

    @Test
    void aBackupUnderWriteLoadIsRestoredIntoAClusterOfAnotherSizeAndStore() throws Exception {
        RealCluster.Options rocksDb =
                new RealCluster.Options(Map.of(), List.of(), List.of("--store=rocksdb"));
        String backup;
        Version afterBackup;
        Map<String, String> collections;
        try (RealCluster cluster = RealCluster.embedded(3, rocksDb);
                RingKvClient client = RingKvClient.connect(address(cluster))) {
            fill(client);
            try (SeededCollections keys =
                    new SeededCollections(cluster.nodes().get(0).port(), 2)) {
                keys.fill();
                collections = keys.content();
            }
            assertThat(Tool.kv(dir, address(cluster), "", "users", "set", "app", "on", "nopass")
                            .exitCode())
                    .isZero();
            assertThat(Tool.kv(dir, address(cluster), "", "function", "load", LIBRARY)
                            .out())
                    .contains("greetings");
            assertThat(Tool.kv(
                                    dir,
                                    address(cluster),
                                    "",
                                    "call",
                                    "config",
                                    "set",
                                    "notify-keyspace-events",
                                    "Ex")
                            .exitCode())
                    .isZero();
            for (RealServer node : cluster.nodes()) {
                assertFunctionAndSetting(node);
            }
            AtomicBoolean stop = new AtomicBoolean();
            CompletableFuture<Void> counting = writeSequence(client, stop);
            Tool.Result created =
                    Tool.kv(dir, address(cluster), "", "backup", "create", dir + "/backups");
            stop.set(true);
            counting.join();
            assertThat(created.exitCode()).as(created.err()).isZero();
            backup = created.out().strip();
            afterBackup = client.put("key0", "later", LONG_TIMEOUT).join().version();
            assertThat(cluster.nodes())
                    .anyMatch(node -> Http.send(node, "GET", "/metrics", "")
                            .body()
                            .contains("ringkv_backup_last_success_timestamp_seconds 1."));
            Tool.Result refused = Tool.kv(dir, address(cluster), "", "backup", "restore", backup);
            assertThat(refused.exitCode()).isEqualTo(4);
            assertThat(refused.err()).contains("keys already; nothing was written", "--replace");
        }
        RealCluster.Options large = new RealCluster.Options(
                Map.of(), List.of(), List.of("--max-value-bytes=" + Limits.VALUE_BYTES_CEILING));
        try (RealCluster cluster = RealCluster.embedded(1, large);
                RingKvClient client = RingKvClient.connect(address(cluster))) {
            Tool.Result restored = Tool.kv(dir, address(cluster), "", "backup", "restore", backup);
            assertThat(restored.exitCode()).as(restored.err()).isZero();
            assertThat(number(client, "first") - number(client, "second")).isBetween(0, 1);
            assertThat(client.get("key0").join().orElseThrow().version().term())
                    .isGreaterThan(afterBackup.term() + 1_000_000_000);
            assertThat(client.count().join()).isEqualTo(KEYS + 4);
            assertFunctionAndSetting(cluster.nodes().get(0));
            try (SeededCollections keys =
                    new SeededCollections(cluster.nodes().get(0).port(), 2)) {
                assertThat(keys.content()).isEqualTo(collections);
            }
            assertThat(client.database(1).count().join()).isEqualTo(KEYS);
            assertThat(client.get("lasts").join().orElseThrow().timeToLive()).isPresent();

            client.put("extra", "x", LONG_TIMEOUT).join();
            Tool.Result again = Tool.kv(
                    dir, address(cluster), "", "backup", "restore", backup, "--replace", "--users");
            assertThat(again.exitCode()).as(again.err()).isEqualTo(9);
            assertThat(again.err()).contains("restored 2 users", "differ");
            assertLargestValueIsBackedUp(client, address(cluster));
        }
    }

    /** Runs through the launcher, to check that its heap limit is enough. Binary values need the most memory. */
    private void assertLargestValueIsBackedUp(RingKvClient client, String server)
            throws IOException {
        byte[] value = new byte[Limits.VALUE_BYTES_CEILING];
        Arrays.fill(value, (byte) 0xFF);
        client.put(new byte[] {'z'}, value, LONG_TIMEOUT).join();
        String script = """
                set -e
                "$0" backup verify "$("$0" backup create large --server="$1")"
                "$0" export z --format=resp --server="$1" > large.resp
                """;
        Tool.Result result = Tool.run(dir, "", "sh", "-c", script, Tool.KV, server);
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(Files.size(dir.resolve("large.resp"))).isGreaterThan(value.length);
    }
}
