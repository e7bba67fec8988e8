package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Loads the snapshots of real servers, and lets real servers load RingKV's. CI installs them under these names. */
@Tag("machine")
@Tag("full")
class RdbFilesTest extends SharedClusterTestBase {
    private static final String REDIS_6 = "redis-server-6.2";
    private static final String REDIS_8 = "redis-server-8.8";
    private static final String VALKEY = "valkey-server-9.1";
    private static final String LIBRARY =
            "#!lua name=moved\nredis.register_function('answer', function() return 42 end)";

    @TempDir
    private Path dir = Path.of("");

    @AfterEach
    void deleteAll() throws IOException {
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            assertThat(wire.call("FUNCTION", "FLUSH") + wire.call("FLUSHALL"))
                    .isEqualTo("+OK\r\n+OK\r\n");
        }
    }

    /** Runs a shell command in which {@code kv} talks to the cluster. */
    private Tool.Result shell(String command) {
        return Tool.run(
                dir,
                "",
                "sh",
                "-c",
                "kv() { " + Tool.KV + " --server=" + node.address() + " \"$@\"; }; " + command);
    }

    private Path save(RealRedis redis) throws IOException {
        try (SeededCollections source = new SeededCollections(redis.port(), 0)) {
            source.call("SAVE");
        }
        return Files.copy(redis.dir().resolve("dump.rdb"), dir.resolve("dump.rdb"));
    }

    private RealRedis startOn(String program, String file) throws IOException {
        return new RealRedis(
                program,
                List.of(
                        "--dir",
                        dir.toString(),
                        "--dbfilename",
                        file,
                        "--sanitize-dump-payload",
                        "yes"));
    }

    private static Map<String, String> content(int port, int database) {
        try (SeededCollections server = new SeededCollections(port, database)) {
            return server.content();
        }
    }

    /** Adds values for the compact encodings: integers of each width, and strings at each boundary of a length. */
    private static void addEncodings(SeededCollections server) {
        for (long base :
                List.of(3L, 100L, 4_000L, 30_000L, 8_000_000L, 2_000_000_000L, Long.MAX_VALUE)) {
            server.call("SET", "integer " + base, -base);
            server.call("SADD", "intset " + base, base, -base, 0);
            server.call("RPUSH", "integers", base, -base);
            server.call("HSET", "integer fields", base, -base);
        }
        for (int length :
                List.of(0, 63, 64, 125, 126, 253, 254, 4_095, 4_096, 16_377, 16_379, 16_384)) {
            String text = "ab".repeat(length).substring(length);
            server.call("RPUSH", "lengths", text, length);
            server.call(
                    "XADD",
                    "lengths in a stream",
                    (length + 1) + "-" + 99_999 / (length + 1),
                    "f" + length % 2,
                    text);
        }
        server.call("SET", "compressed", "abc".repeat(10_000), "PX", 1_000_000_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_6, "redis-server", REDIS_8, VALKEY})
    void everyTypeAndEncodingIsLoaded(String program) throws IOException {
        try (RealRedis redis = new RealRedis(
                        program,
                        List.of(
                                "--maxmemory-policy",
                                program.equals(VALKEY) ? "allkeys-lfu" : "allkeys-lru"));
                SeededCollections first = new SeededCollections(redis.port(), 0);
                SeededCollections last = new SeededCollections(redis.port(), 15)) {
            first.fill();
            addEncodings(last);
            // Old and new servers encode this length differently.
            last.call("XADD", "16,383 bytes with the header", "1-1", "f", "a".repeat(16_378));
            save(redis);
        }
        Tool.Result loaded = shell("kv load dump.rdb");
        assertThat(loaded.exitCode()).as(loaded.err()).isZero();
        // Redis 6 lacks commands for the comparison, and does not count the entries that a group
        // has read.
        try (RealRedis redis =
                startOn(program.equals(REDIS_6) ? "redis-server" : program, "dump.rdb")) {
            for (int database : List.of(0, 15)) {
                Map<String, String> expected = content(redis.port(), database);
                Map<String, String> actual = content(node.port(), database);
                if (program.equals(REDIS_6)) {
                    Stream.of(expected, actual)
                            .forEach(keys -> keys.replaceAll(
                                    (key, value) -> value.replaceAll("entries-read=\\w+", "")));
                }
                assertThat(actual).hasSizeGreaterThan(15).isEqualTo(expected);
            }
        }
    }

    @Test
    void functionLibrariesAreAlsoCopiedWithoutASnapshot() throws IOException {
        try (RealRedis redis = new RealRedis(REDIS_8, List.of());
                SeededCollections source = new SeededCollections(redis.port(), 0);
                SeededCollections target = new SeededCollections(node.port(), 0)) {
            source.call("FUNCTION", "LOAD", LIBRARY);
            Tool.Result copied = Tool.kv(
                    dir, node.address(), "", "load", "--final", "--from-redis", redis.address());
            assertThat(copied.exitCode()).as(copied.err()).isZero();
            assertThat(target.call("FCALL", "answer", 0)).hasToString("42");
        }
    }

    @Test
    void redisAndValkeyLoadAnExportAndTakeTheValuesOfDump() throws IOException {
        try (SeededCollections first = new SeededCollections(node.port(), 0);
                SeededCollections other = new SeededCollections(node.port(), 3)) {
            first.fill();
            addEncodings(other);
            other.call("FUNCTION", "LOAD", LIBRARY);
            // Beyond the export's memory.
            for (int i = 0; i < 6; i++) {
                first.call("RPUSH", "spooled", Integer.toString(i).repeat(1 << 20));
            }
            Tool.Result exported = shell("kv export --format=rdb > export.rdb");
            assertThat(exported.exitCode()).as(exported.err()).isZero();
            Map<String, String> inFirst = first.content();
            Map<String, String> inOther = other.content();
            for (String program : List.of("redis-server", REDIS_8, VALKEY)) {
                try (RealRedis redis = startOn(program, "export.rdb");
                        SeededCollections copy = new SeededCollections(redis.port(), 3)) {
                    assertThat(content(redis.port(), 0)).as(program).isEqualTo(inFirst);
                    assertThat(copy.content()).as(program).isEqualTo(inOther);
                    assertThat(copy.call("FCALL", "answer", 0)).isEqualTo(42L);
                    restoreAll(other, copy);
                    assertThat(copy.content()).as(program).isEqualTo(inOther);
                    restoreAll(copy, other);
                    assertThat(other.content()).as(program).isEqualTo(inOther);
                }
            }
        }
    }

    private static void restoreAll(SeededCollections from, SeededCollections to) {
        to.call("FLUSHDB");
        for (Object key : from.list("KEYS", "*")) {
            to.call(
                    "RESTORE",
                    key,
                    Math.max(0, (Long) from.call("PEXPIRETIME", key)),
                    from.call("DUMP", key),
                    "ABSTTL");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_8, VALKEY})
    void deadlinesOfFieldsMoveInByFileAndByScan(String program) throws IOException {
        try (RealRedis redis = new RealRedis(program, List.of());
                SeededCollections source = new SeededCollections(redis.port(), 0);
                SeededCollections target = new SeededCollections(node.port(), 0)) {
            source.fillWithDeadlines();
            save(redis);
            for (String from : List.of("dump.rdb", "--from-redis " + redis.address())) {
                target.call("FLUSHALL");
                shell("kv load " + from).assertSucceeded();
                assertThat(target.content()).as(from).isEqualTo(source.content());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "redis-8.8, " + REDIS_8,
        "redis-7.4, redis-server-7.4",
        "valkey-9.0, valkey-server-9.0",
        "valkey-9.1, " + VALKEY,
        "redis-7.0, redis-server"
    })
    void anExportHasTheEncodingsOfItsTarget(String target, String program) throws IOException {
        try (SeededCollections keys = new SeededCollections(node.port(), 0)) {
            if (!target.equals("redis-7.0")) {
                keys.fillWithDeadlines();
            }
            for (int length : List.of(125, 16_378)) {
                keys.call("XADD", "lengths", length + "-1", "f", "a".repeat(length), "g", "b");
            }

            shell("kv export --format=rdb --target=" + target + " > dump.rdb").assertSucceeded();

            try (RealRedis redis = startOn(program, "dump.rdb")) {
                assertThat(content(redis.port(), 0)).isEqualTo(keys.content());
            }
        }
    }

    @Test
    void whatTheTargetLacksIsNamedAndLeftOutOnlyOnRequest() throws IOException {
        try (SeededCollections keys = new SeededCollections(node.port(), 0)) {
            keys.fillWithDeadlines();
            Map<String, String> expected = keys.content();
            keys.fillWithDocumentsAndFilters();
            String export = "kv export --format=rdb --target=valkey-9.1 > dump.rdb";

            assertThat(shell(export).exitCode()).isEqualTo(4);
            Tool.Result partial = shell(export + " --partial");

            partial.assertSucceeded();
            assertThat(partial.err()).contains("filter is a Bloom filter", "is a JSON document");
            try (RealRedis valkey = startOn(VALKEY, "dump.rdb")) {
                assertThat(content(valkey.port(), 0)).isEqualTo(expected);
            }
        }
    }

    @Test
    void documentsAndFiltersReturnFromAnExport() throws IOException {
        try (SeededCollections keys = new SeededCollections(node.port(), 0)) {
            keys.fillWithDocumentsAndFilters();
            // Beyond the memory of the export and of the load.
            keys.call("BF.RESERVE", "spooled", 0.01, 5_000_000);
            keys.call(
                    "EVAL",
                    "for i = 1, 2000 do redis.call('BF.ADD', KEYS[1], i) end",
                    1,
                    "spooled");
            Map<String, String> expected = keys.content();

            shell("kv export --format=rdb > dump.rdb").assertSucceeded();
            keys.call("FLUSHALL");
            shell("kv load dump.rdb").assertSucceeded();

            assertThat(keys.content()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_8, VALKEY})
    void whatCannotBeStoredIsNamed(String program) throws IOException {
        List<String> named = new ArrayList<>(
                List.of("list: value longer than", "far in database 16: RingKV has the databases"));
        try (RealRedis redis = new RealRedis(program, List.of("--databases", "17"));
                SeededCollections source = new SeededCollections(redis.port(), 0)) {
            source.call(
                    "RPUSH",
                    "list",
                    "a".repeat(100_000),
                    "b",
                    "c".repeat(100_000),
                    "d".repeat(17 << 20));
            source.call("FUNCTION", "LOAD", LIBRARY);
            source.call("XADD", "stream", "1-1", "f", "v");
            source.call("XADD", "stream", "2-1", "f", "v");
            source.call("XGROUP", "CREATE", "stream", "g", 0);
            source.call("XREADGROUP", "GROUP", "g", "c", "STREAMS", "stream", ">");
            source.call("XDEL", "stream", "1-1");
            if (program.equals(REDIS_8)) {
                source.call("VADD", "vectors", "VALUES", 2, 1, 2, "element");
                source.call("ARINSERT", "array", 1, 1.5, "short", "long".repeat(10));
                source.call("XNACK", "stream", "g", "FAIL", "IDS", 1, "2-1");
                source.call("XADD", "stream", "IDMP", "producer", "id", "*", "f", "v");
                named.addAll(List.of("vectors: type vectorset", "array: type array"));
            }
            source.call("SELECT", 16);
            source.call("SET", "far", "value");
            save(redis);
            assertThat(shell("kv load --from-redis " + redis.address()).err())
                    .contains("value longer than", "database 16")
                    .contains(program.equals(REDIS_8) ? "XADD IDMP" : "list");
        }
        Tool.Result refused = shell("kv load dump.rdb");
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err()).contains(named).contains("nothing is written");
        assertThat(content(node.port(), 0)).isEmpty();

        Tool.Result partial = shell("kv load - --format=rdb --partial < dump.rdb");
        assertThat(partial.exitCode()).as(partial.err()).isZero();
        assertThat(partial.err()).contains(named);
        if (program.equals(REDIS_8)) {
            assertThat(partial.err()).contains("XNACK", "IDMP");
        }
        try (SeededCollections target = new SeededCollections(node.port(), 0)) {
            assertThat(target.content()).containsOnlyKeys("stream");
            assertThat(target.list("XPENDING", "stream", "g", "1-1", "1-1", 1)).hasSize(1);
            assertThat(target.call("FCALL", "answer", 0)).isEqualTo(42L);
        }
    }

    @Test
    void aDamagedFileWritesNothing() throws IOException {
        byte[] bytes;
        try (RealRedis redis = new RealRedis();
                SeededCollections source = new SeededCollections(redis.port(), 0)) {
            source.call("SET", "key", "value");
            bytes = Files.readAllBytes(save(redis));
        }
        Files.write(dir.resolve("short.rdb"), Arrays.copyOf(bytes, bytes.length - 1));
        bytes[bytes.length - 10]++;
        Files.write(dir.resolve("changed.rdb"), bytes);

        assertThat(shell("kv load short.rdb").err()).contains("ends too early; nothing is written");
        assertThat(shell("kv load changed.rdb").err())
                .contains("checksum is wrong", "nothing is written");
        assertThat(content(node.port(), 0)).isEmpty();
    }

    @Test
    void anAppendOnlyFileThatStartsWithASnapshotIsLoaded() throws IOException {
        try (RealRedis redis = new RealRedis(REDIS_6, List.of());
                SeededCollections source = new SeededCollections(redis.port(), 2);
                SeededCollections target = new SeededCollections(node.port(), 2)) {
            source.call("RPUSH", "list", "before");
            source.call("CONFIG", "SET", "appendfsync", "always");
            source.call("CONFIG", "SET", "appendonly", "yes");
            Await.until(
                    "the rewrite ends",
                    Tool.TIMEOUT,
                    () -> source.call("INFO", "persistence")
                            .toString()
                            .contains("aof_rewrite_in_progress:0"));
            source.call("RPUSH", "list", "after");

            Tool.Result loaded = shell("kv load " + redis.dir().resolve("appendonly.aof"));

            loaded.assertSucceeded();
            assertThat(target.call("LRANGE", "list", 0, -1)).isEqualTo(List.of("before", "after"));
        }
    }
}
