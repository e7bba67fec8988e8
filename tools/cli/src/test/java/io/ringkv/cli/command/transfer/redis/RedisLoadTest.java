package io.ringkv.cli.command.transfer.redis;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.cli.command.Kv;
import io.ringkv.cli.command.invocation.Streams;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code kv load --from-redis}, from a fake Redis into a fake cluster. */
@Tag("thorough")
class RedisLoadTest {
    @TempDir
    private Path dir;

    private final Map<String, String> env = new HashMap<>();
    private FakeRedisServer redis;
    private FakeKvCluster cluster;
    private String out = "";
    private String err = "";

    @BeforeEach
    void start() throws IOException {
        redis = new FakeRedisServer();
        cluster = new FakeKvCluster();
        env.put("KV_SERVER", cluster.address());
        env.put("XDG_CACHE_HOME", dir.toString());
    }

    @AfterEach
    void stop() {
        redis.close();
        cluster.close();
    }

    private int load(String... options) {
        return load(redis.address(), "", false, options);
    }

    private int load(String address, String input, boolean terminal, String... options) {
        List<String> words = new ArrayList<>(List.of("load", "--from-redis", address));
        words.addAll(Arrays.asList(options));
        ByteArrayOutputStream stdout = new ByteArrayOutputStream();
        ByteArrayOutputStream stderr = new ByteArrayOutputStream();
        Streams streams = new Streams(
                new ByteArrayInputStream(input.getBytes(UTF_8)),
                new PrintStream(stdout, false, UTF_8),
                new PrintStream(stderr, false, UTF_8),
                terminal,
                env);
        int exitCode = Kv.run(streams, words.toArray(String[]::new));
        out = stdout.toString(UTF_8);
        err = stderr.toString(UTF_8);
        return exitCode;
    }

    /**
     * Runs the change before the n-th scan of the keys; the first scan is the preflight check, which copies nothing.
     */
    private void beforeScan(int number, Runnable change) {
        AtomicInteger scans = new AtomicInteger();
        redis.before = words -> {
            if (words.get(0).equals("SCAN")
                    && words.get(1).equals("0")
                    && scans.incrementAndGet() == number) {
                change.run();
            }
        };
    }

    private String value(String key) {
        return cluster.rows.get(key).value();
    }

    @Test
    void valuesAndTimesToLiveAreCopied() {
        redis.strings.put("a b\n\u0000\u00ff", "\r\n\u00fe\u0000");
        redis.strings.put("empty", "");
        redis.strings.put("session", "alice");
        redis.expiries.put("session", System.currentTimeMillis() + 600_000);
        assertThat(load()).as(err).isZero();
        assertThat(value("a b\n\u0000\u00ff")).isEqualTo("\r\n\u00fe\u0000");
        assertThat(value("empty")).isEmpty();
        assertThat(cluster.rows.get("empty").expiryMs()).isZero();
        assertThat(cluster.rows.get("session").expiryMs() - redis.expiries.get("session"))
                .isBetween(-1_000L, 1_000L);
        assertThat(out).startsWith("result=copied  passes=2  keys=3  left-out=0  written=3");
        assertThat(err)
                .contains("repeat the command with --final", "kv config set cross-slot strict");
    }

    @Test
    void eachPassWritesWhatHasChangedSinceTheOneBefore() {
        for (int i = 0; i < 10; i++) {
            redis.strings.put("key" + i, "old");
        }
        beforeScan(3, () -> redis.strings.put("key3", "changed"));
        assertThat(load()).as(err).isZero();
        assertThat(value("key3")).isEqualTo("changed");
        assertThat(err)
                .contains("pass 1: wrote 10 keys")
                .contains("pass 2: wrote 1 keys that differed (value: 1)")
                .contains("pass 3: wrote 0 keys");
    }

    @Test
    void theNumberOfPassesHasABound() {
        redis.strings.put("key", "0");
        redis.before = words -> {
            if (words.get(0).equals("SCAN")) {
                redis.strings.merge("key", "x", String::concat);
            }
        };
        assertThat(load("--passes=4")).as(err).isZero();
        assertThat(out).contains("passes=4");
        assertThat(load("--final", "--passes=3")).as(err).isEqualTo(9);
        assertThat(out).contains("result=different").containsPattern("key +value");
        assertThat(err).contains("stop every program that writes");
    }

    @Test
    void theFinalPassDeletesCopiedKeysThatRedisNoLongerHas() {
        cluster.put("before", "of somebody else");
        redis.strings.put("stays", "1");
        redis.strings.put("goes", "2");
        redis.strings.put("taken", "3");
        assertThat(load()).as(err).isZero();
        redis.strings.remove("goes");
        redis.strings.remove("taken");
        cluster.put("taken", "over by somebody else");
        assertThat(load("--final", "--output=json")).as(err).isEqualTo(9);
        assertThat(cluster.rows).containsOnlyKeys("before", "stays", "taken");
        assertThat(out)
                .contains("\"result\":\"different\"", "\"deleted\":1", "\"only-in-ringkv\":2")
                .contains("{\"key\":\"before\",\"difference\":\"only in RingKV\"}")
                .contains("{\"key\":\"taken\",\"difference\":\"only in RingKV\"}");
        assertThat(load("--final", "--among-others")).as(err).isZero();
        assertThat(out).startsWith("result=equal");
    }

    /** A Redis that restarted without its data must not cause the copied keys to be deleted. */
    @Test
    void anEmptyRedisDeletesNothing() {
        redis.strings.put("key", "1");
        assertThat(load()).as(err).isZero();
        redis.strings.clear();
        assertThat(load("--final")).isEqualTo(4);
        assertThat(err).contains("has no keys any more, and nothing was deleted");
        assertThat(cluster.rows).containsOnlyKeys("key");
    }

    @Test
    void unsupportedKeysAreListedBeforeAnythingIsCopied() {
        redis.strings.put("good", "1");
        redis.strings.put("long", "x".repeat((1 << 20) + 1));
        redis.strings.put("k".repeat(8_193), "1");
        for (int i = 0; i < 5; i++) {
            redis.otherTypes.put("queue" + i, "MBbloomCF");
        }
        assertThat(load()).isEqualTo(4);
        assertThat(cluster.rows).isEmpty();
        assertThat(err)
                .contains("type MBbloomCF: 5 keys, such as queue0, queue1, queue2\n")
                .contains("value longer than 1048576 bytes: 1 keys, such as long\n")
                .contains("key longer than 8192 bytes: 1 keys, such as kkk")
                .contains("add --partial to copy the others; nothing is written");
        assertThat(load("--partial", "--final")).as(err).isZero();
        assertThat(cluster.rows).containsOnlyKeys("good");
        assertThat(out).startsWith("result=equal  passes=2  keys=1  left-out=7");
        assertThat(err.lines())
                .filteredOn(line -> line.contains("cannot take "))
                .hasSize(7);
    }

    @Test
    void anUnsupportedKeyThatAppearsAfterThePreflightFailsTheLoad() {
        beforeScan(2, () -> redis.otherTypes.put("late", "MBbloomCF"));
        assertThat(load("--final")).isEqualTo(4);
        assertThat(err).contains("cannot take late: type MBbloomCF");
    }

    @Test
    void functionLibrariesThatCannotBeListedFailTheLoad() {
        redis.replies.put("FUNCTION", "-NOPERM no\r\n");

        assertThat(load("--final")).as(err).isEqualTo(4);
        assertThat(err).contains("function libraries", "+function|list");

        assertThat(load("--final", "--partial")).as(err).isZero();
        assertThat(out).contains("left-out=1");
    }

    @Test
    void aKeyThatTheClusterRefusesDoesNotCostTheOthers() {
        for (int i = 0; i < 20; i++) {
            redis.strings.put("key" + i, i == 0 ? FakeKvCluster.REFUSED : "1");
        }

        assertThat(load("--final")).as(err).isEqualTo(4);

        assertThat(err).contains("cannot take key0: ");
        assertThat(out).startsWith("result=incomplete");
        assertThat(cluster.rows).hasSize(19);
    }

    @Test
    void aDatabaseThatRingKvLacksFailsTheLoad() {
        redis.info = "db0:keys=1\r\ndb16:keys=1\r\n";

        assertThat(load("--final")).as(err).isEqualTo(4);
        assertThat(err).contains("database 16");
        assertThat(load(redis.address() + "/0", "", false, "--final")).as(err).isZero();
    }

    @Test
    void aKeyMayExpireAfterItWasFound() {
        redis.strings.put("gone", "1");
        redis.strings.put("stays", "1");
        redis.before = words -> {
            if (words.equals(List.of("GET", "gone"))) {
                redis.strings.remove("gone");
            }
        };
        assertThat(load("--final")).as(err).isZero();
        assertThat(cluster.rows).containsOnlyKeys("stays");
    }

    @Test
    void thePasswordHasThreeSourcesAndIsNeverPrinted() throws IOException {
        redis.password = "se/cr:et";
        redis.strings.put("key", "1");
        assertThat(load()).isEqualTo(6);
        assertThat(err).contains("NOAUTH", "--redis-password-file or $REDISCLI_AUTH");
        String url = "redis://me:se%2Fcr:et@" + redis.address() + "/2";
        assertThat(load(url, "", false)).as(err).isZero();
        assertThat(redis.received).contains("AUTH me se/cr:et", "SELECT 2");
        assertThat(out + err).contains(redis.address() + "/2").doesNotContain("cr:et", "%2F");
        Path file = Files.writeString(dir.resolve("password"), "se/cr:et\n");
        assertThat(load("--redis-password-file=" + file)).as(err).isZero();
        env.put("REDISCLI_AUTH", "se/cr:et");
        assertThat(load()).as(err).isZero();
        env.put("REDISCLI_AUTH", "other");
        assertThat(load()).isEqualTo(6);
        assertThat(err).contains("WRONGPASS").doesNotContain("other");
        assertThat(load("a file", "redis://:typed@h")).isEqualTo(2);
        assertThat(err).contains("'redis://...@h' is one word too many").doesNotContain("typed");
    }

    @Test
    void aClusterThatReportsImpossibleSlotsIsRefused() {
        redis.info = "# Cluster\r\ncluster_enabled:1\r\n";
        redis.replies.put("CLUSTER", "*1\r\n*3\r\n:0\r\n:16384\r\n*2\r\n+\r\n:1\r\n");
        assertThat(load()).isEqualTo(4);
        assertThat(err).contains("unexpected reply to CLUSTER SLOTS");
    }

    @Test
    void anUnreachableRedisIsReported() {
        String address = redis.address();
        redis.close();
        assertThat(load(address, "", false)).isEqualTo(3);
        assertThat(err).contains("cannot reach the Redis at " + address + ": it refuses");
    }

    @Test
    void aLoadResumesAfterALostConnection() {
        for (int i = 0; i < 50; i++) {
            redis.strings.put("key" + (100 + i), "1");
        }
        redis.before = words -> {
            if (words.equals(List.of("GET", "key140"))) {
                throw new EOFException("the test ends the connection");
            }
        };
        assertThat(load()).isEqualTo(3);
        assertThat(err)
                .contains(redis.address() + " ", "the connection; ")
                .containsPattern("; [0-9]+ keys are written; the same command resumes");
        int written = cluster.rows.size();
        assertThat(written).isBetween(1, 40);
        redis.before = words -> {};
        assertThat(load()).as(err).isZero();
        assertThat(err).contains("pass 1: wrote " + (50 - written) + " keys");
        redis.strings.remove("key100");
        assertThat(load("--final"))
                .as("the first load's list of copied keys still exists: %s", err)
                .isZero();
        assertThat(cluster.rows).hasSize(49).doesNotContainKey("key100");
    }

    @Test
    void anUnresponsiveRedisTimesOut() {
        CountDownLatch testDone = new CountDownLatch(1);
        redis.strings.put("key", "1");
        redis.before = words -> {
            if (words.get(0).equals("GET")) {
                await(testDone);
            }
        };
        assertThat(load("--timeout=300ms")).isEqualTo(3);
        assertThat(err).contains("has not answered for 300 ms; nothing is written");
        testDone.countDown();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aTerminalUserIsPromptedForTheFinalPass() {
        redis.strings.put("key", "1");
        assertThat(load(redis.address(), "n\n", true)).as(err).isZero();
        assertThat(out).contains("result=copied");
        assertThat(load(redis.address(), "y\n", true)).as(err).isZero();
        assertThat(err).contains("Stop every program that writes to " + redis.address());
        assertThat(out).contains("result=equal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "STRLEN", "PTTL", "SCAN"})
    void aMissingPermissionIsNotAMissingKey(String command) {
        redis.strings.put("key", "1");
        redis.replies.put(command, "-NOPERM no permission to run " + command + "\r\n");
        assertThat(load("--final")).isEqualTo(6);
        assertThat(out).isEmpty();
        assertThat(err)
                .contains("no permission to run " + command, "+scan +type +strlen +get +pttl")
                .doesNotContain("password");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, -LOADING the dataset, refuses: LOADING the dataset",
        "GET, -, refuses",
        "GET, :1, unexpected reply to GET",
        "PTTL, +OK, unexpected reply to PTTL",
        "SCAN, *0, unexpected reply to SCAN"
    })
    void anUnexpectedReplyIsNotMistakenForAMissingKey(
            String command, String reply, String message) {
        redis.strings.put("key", "1");
        redis.replies.put(command, reply + "\r\n");
        assertThat(load("--final")).isEqualTo(4);
        assertThat(err).contains(message, "nothing is written");
    }

    @Test
    void withoutInfoPermissionTheLoadWorksAndStillDetectsACluster() {
        redis.strings.put("key", "1");
        redis.replies.put("INFO", "-NOPERM no permission to run info\r\n");
        redis.replies.put("HELLO", "*2\r\n+mode\r\n+cluster\r\n");
        redis.replies.put("CLUSTER", "-CLUSTERDOWN\r\n");
        assertThat(load("--final")).isEqualTo(4);
        assertThat(err).contains("CLUSTERDOWN");
        redis.replies.put("HELLO", "*2\r\n+mode\r\n+standalone\r\n");
        assertThat(load("--final")).as(err).isEqualTo(4);
        assertThat(err).contains("refuses INFO", "other databases");
        assertThat(load(redis.address() + "/0", "", false, "--final")).as(err).isZero();
        assertThat(value("key")).isEqualTo("1");
    }

    @Test
    void aDifferingTimeToLiveIsReportedSeparately() {
        redis.strings.put("key", "1");
        AtomicInteger hours = new AtomicInteger();
        redis.before = words -> redis.expiries.put(
                "key", System.currentTimeMillis() + hours.incrementAndGet() * 3_600_000L);
        assertThat(load("--final", "--passes=2")).isEqualTo(9);
        assertThat(err)
                .contains("pass 2: wrote 1 keys that differed (time to live: 1)")
                .contains("only times to live differ");
    }

    @Test
    void aPasswordFileMayHaveAByteOrderMark() throws IOException {
        redis.password = "secret";
        Path file = Files.writeString(dir.resolve("password"), "\ufeffsecret\r\n");
        assertThat(load("--redis-password-file=" + file)).as(err).isZero();
        Files.writeString(file, "secret\r\n", UTF_16);
        assertThat(load("--redis-password-file=" + file)).as(err).isZero();
    }
}
