package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.data.UnreliableHttpProxy.Fault;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.SeaweedFs;
import io.ringkv.integration.harness.Tool;
import io.ringkv.options.ExitCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import redis.clients.jedis.Jedis;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/** {@code kv backup} with a real object store. */
@Tag("machine")
@Tag("full")
class S3BackupTest {
    private static final int KEYS = 1_000_000;
    private static final String BACKUPS = SeaweedFs.BUCKET + "/shop";

    private static SeaweedFs store;
    private static RealCluster cluster;
    private static String full;

    @BeforeAll
    static void start() throws IOException {
        store = new SeaweedFs();
        cluster = RealCluster.start(
                1,
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=2")),
                RealCluster.Machines.LOCAL);
        write(IntStream.range(0, KEYS), new Random(1));
        full = kv(store.port(), "create " + BACKUPS).assertSucceeded().out().strip();
    }

    @AfterAll
    static void stop() throws IOException {
        store.close();
        cluster.close();
    }

    private static Jedis jedis() {
        return new Jedis("127.0.0.1", cluster.nodes().get(0).port(), (int) Tool.TIMEOUT.toMillis());
    }

    private static void write(IntStream numbers, Random random) {
        List<String> pairs = new ArrayList<>();
        try (Jedis jedis = jedis()) {
            numbers.forEach(number -> {
                pairs.addAll(List.of("key:" + number, Long.toHexString(random.nextLong())));
                if (pairs.size() == 2_000) {
                    jedis.mset(pairs.toArray(String[]::new));
                    pairs.clear();
                }
            });
        }
    }

    private static Tool.Result kv(int port, String words) {
        return kv(SeaweedFs.environment(port), words);
    }

    private static Tool.Result kv(Map<String, String> environment, String words) {
        return Tool.kv(
                environment,
                InputStream.nullInputStream(),
                List.of(("--timeout=60s --server=" + cluster.nodes().get(0).address() + " backup "
                                + words)
                        .split(" ")));
    }

    @Test
    void with_one_percent_of_a_million_keys_changed_an_incremental_backup_is_below_three_percent() {
        write(IntStream.range(0, KEYS / 200).map(i -> 200 * i), new Random(2));
        try (Jedis jedis = jedis()) {
            jedis.del(IntStream.range(0, KEYS / 200)
                    .mapToObj(i -> "key:" + (200 * i + 1))
                    .toArray(String[]::new));
            String incremental = kv(store.port(), "create --incremental " + BACKUPS)
                    .assertSucceeded()
                    .out()
                    .strip();
            List<Long> sizes = kv(store.port(), "list --output=csv " + BACKUPS)
                    .out()
                    .lines()
                    .skip(1)
                    .map(line -> Long.valueOf(line.split(",", -1)[3]))
                    .toList();
            assertThat(sizes.get(1)).isLessThan(sizes.get(0) * 3 / 100);

            String changed = jedis.get("key:123400");
            jedis.del("key:123400");
            kv(store.port(), "restore --prefix=key:1234 --yes " + incremental).assertSucceeded();
            assertThat(jedis.mget("key:123400", "key:123401")).containsExactly(changed, null);
        }
    }

    /** Fails the first requests that match each pattern, with one fault after the other. */
    private static Function<String, Fault> scripted(Map<String, Deque<Fault>> script) {
        return request -> script.entrySet().stream()
                .filter(rule ->
                        request.matches(rule.getKey()) && !rule.getValue().isEmpty())
                .map(rule -> rule.getValue().remove())
                .findFirst()
                .orElse(Fault.NONE);
    }

    private static Deque<Fault> faults(Fault... faults) {
        return new ArrayDeque<>(List.of(faults));
    }

    @Test
    void throttling_and_broken_connections_are_ridden_out() throws IOException {
        Map<String, Deque<Fault>> script = Map.of(
                "PUT .*partNumber=2.*",
                        faults(Fault.THROTTLE, Fault.LOSE_REQUEST, Fault.LOSE_REPLY),
                "POST .*uploadId=.*", faults(Fault.LATE_ERROR, Fault.LOSE_REPLY),
                "PUT .*manifest.json .*", faults(Fault.LOSE_REPLY),
                "GET .*list-type.*", faults(Fault.THROTTLE),
                "GET .*jsonl.gz .*", faults(Fault.CUT_REPLY, Fault.THROTTLE, Fault.CUT_REPLY));
        try (UnreliableHttpProxy proxy = new UnreliableHttpProxy(store.port(), scripted(script))) {
            String backup = kv(proxy.port(), "create " + SeaweedFs.BUCKET + "/unreliable")
                    .assertSucceeded()
                    .out()
                    .strip();
            kv(proxy.port(), "verify " + backup).assertSucceeded();
        }
        assertThat(script.values()).allMatch(Deque::isEmpty);
    }

    @Test
    void a_failed_backup_leaves_neither_objects_nor_uploads() throws IOException {
        try (UnreliableHttpProxy proxy = new UnreliableHttpProxy(
                store.port(), scripted(Map.of("PUT .*partNumber=2.*", faults(Fault.DENY))))) {
            Tool.Result failed = kv(proxy.port(), "create " + SeaweedFs.BUCKET + "/denied");
            assertThat(failed.exitCode()).as(failed.err()).isEqualTo(ExitCode.NOT_ALLOWED);
        }
        assertThat(store.curl("?prefix=denied").assertSucceeded().out()).doesNotContain("<Key>");
        assertThat(store.curl("?uploads=").assertSucceeded().out()).doesNotContain("denied");
    }

    @Test
    void the_newest_backup_is_found_on_the_second_page_of_a_listing() {
        store.curl(
                        "/paged/1-[1000-2100]/file",
                        "--request",
                        "PUT",
                        "--header",
                        "Content-Type: text/plain",
                        "--data-binary",
                        "x")
                .assertSucceeded();
        String name = full.substring(full.lastIndexOf('/'));
        String manifest =
                store.curl("/shop" + name + "/manifest.json").assertSucceeded().out();
        store.curl(
                        "/paged" + name + "/manifest.json",
                        "--request",
                        "PUT",
                        "--header",
                        "Content-Type: text/plain",
                        "--data-binary",
                        manifest)
                .assertSucceeded();

        Tool.Result restore = kv(store.port(), "restore --at=now " + SeaweedFs.BUCKET + "/paged");
        assertThat(restore.exitCode()).isEqualTo(ExitCode.FOUND_PROBLEMS);
        assertThat(restore.err())
                .contains("paged" + name + "/db0-0001.jsonl.gz is missing", "nothing was written");
    }

    @Test
    void wrong_credentials_and_a_missing_bucket_are_told_from_damage(@TempDir Path dir)
            throws IOException {
        Map<String, String> environment = new HashMap<>(SeaweedFs.environment(store.port()));
        String id = environment.remove("AWS_ACCESS_KEY_ID");
        Path file = dir.resolve("credentials");
        environment.put("AWS_SHARED_CREDENTIALS_FILE", file.toString());
        String profile = "[default]\naws_access_key_id=" + id + "\naws_secret_access_key=";

        Files.writeString(file, profile + "hunter2");
        Tool.Result denied = kv(environment, "verify " + full);
        assertThat(denied.exitCode()).isEqualTo(ExitCode.NOT_ALLOWED);
        assertThat(denied.err()).contains("check the credentials").doesNotContain("hunter2", id);

        Files.writeString(file, profile + SeaweedFs.SECRET_KEY);
        kv(environment, "list " + BACKUPS).assertSucceeded();
        assertThat(kv(environment, "list s3://missing").err()).contains("NoSuchBucket");
    }
}
