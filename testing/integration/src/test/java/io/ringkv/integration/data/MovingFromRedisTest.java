package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Migrates a redis-server into the cluster while applications write to it. Another client then compares both. */
@Tag("process")
@Tag("machine")
@Tag("full")
class MovingFromRedisTest extends SharedClusterTestBase {
    private static final int KEYS = 5_000;

    /** The load command itself allows one second, as far as its request latency lets it measure that. */
    private static final long EXPIRY_TOLERANCE_MS = 10_000;

    private static final String SHORT_LIVED_PREFIX = "short:";

    private static RealRedis redis;

    @BeforeAll
    static void startRedis() throws IOException {
        redis = new RealRedis();
    }

    @AfterAll
    static void endRedis() throws IOException {
        redis.close();
    }

    private static Tool.Result load(String... options) {
        String[] words = new String[options.length + 3];
        words[0] = "load";
        words[1] = "--from-redis";
        words[2] = "127.0.0.1:" + redis.port();
        System.arraycopy(options, 0, words, 3, options.length);
        return Tool.kv(cluster.dir(), "127.0.0.1:" + node.port(), "", words);
    }

    private static byte[] key(int number) {
        return ("key\u0000\u00ff\r\n " + number).getBytes(ISO_8859_1);
    }

    private static void write(Pipeline to, SplittableRandom random, byte[] key) {
        byte[] value = new byte[random.nextInt(300)];
        random.nextBytes(value);
        switch (random.nextInt(4)) {
            case 0 -> to.set(key, value, withTtl(600_000 + random.nextInt(600_000)));
            case 1 -> {
                String other = SHORT_LIVED_PREFIX + random.nextInt(KEYS);
                to.set(other.getBytes(ISO_8859_1), value, withTtl(1 + random.nextInt(2_000)));
            }
            case 2 -> to.del(key);
            default -> to.set(key, value);
        }
    }

    private static SetParams withTtl(long ms) {
        return SetParams.setParams().px(ms);
    }

    /** Changes keys of all kinds until {@code stop} is set. */
    private static Thread writer(AtomicBoolean stop) {
        Thread writer = new Thread(() -> {
            SplittableRandom random = new SplittableRandom(7);
            try (Jedis jedis = new Jedis("127.0.0.1", redis.port())) {
                while (!stop.get()) {
                    Pipeline pipeline = jedis.pipelined();
                    for (int i = 0; i < 10; i++) {
                        write(pipeline, random, key(random.nextInt(KEYS + 500)));
                    }
                    pipeline.sync();
                    LockSupport.parkNanos(2_000_000);
                }
            }
        });
        writer.start();
        return writer;
    }

    @Test
    void everyKeyArrivesAlthoughOthersWriteInTheFirstPasses() throws InterruptedException {
        SplittableRandom random = new SplittableRandom(1);
        try (Jedis jedis = new Jedis("127.0.0.1", redis.port())) {
            Pipeline all = jedis.pipelined();
            for (int i = 0; i < KEYS; i++) {
                write(all, random, key(i));
            }
            all.lpush("jobs", "one", "x".repeat((1 << 20) + 1));
            all.sync();
        }
        Tool.Result refused = load();
        assertThat(refused.exitCode()).as("%s", refused).isEqualTo(4);
        assertThat(refused.err())
                .contains("1048576 bytes: 1 keys, such as jobs", "nothing is written");

        AtomicBoolean stop = new AtomicBoolean();
        Thread writer = writer(stop);
        Tool.Result copied = load("--partial", "--passes=3");
        stop.set(true);
        writer.join();
        assertThat(copied.exitCode()).as("%s", copied).isZero();
        assertThat(copied.err()).containsPattern("pass 2: wrote [1-9]");

        Tool.Result last = load("--partial", "--final", "--output=json");
        assertThat(last.exitCode()).as("%s", last).isZero();
        assertThat(last.out().lines().findFirst().orElseThrow())
                .as("database 0")
                .contains("\"result\":\"equal\"", "\"left-out\":1", "\"differences\":[]")
                .doesNotContain("\"deleted\":0");
        assertThat(last.out().lines()).allMatch(line -> line.contains("\"result\":\"equal\""));
        compare();
    }

    @Test
    void aNamedDatabaseIsMigratedAlone() {
        String from = "127.0.0.1:" + redis.port() + "/2";
        try (Jedis source = new Jedis("127.0.0.1", redis.port());
                Jedis target = new Jedis("127.0.0.1", node.port(), 60_000)) {
            source.select(5);
            source.set("elsewhere", "other");
            source.select(2);
            source.set("name", "alice");
            source.set("session", "abc", withTtl(600_000));
            Tool.Result copied = intoDatabase(3, from);
            assertThat(copied.exitCode()).as("%s", copied).isZero();
            assertThat(copied.err()).contains("copying " + from + " into database 3");
            source.del("name");
            String otherName = "localhost:" + redis.port() + "/2";
            assertThat(intoDatabase(3, otherName, "--final", "--among-others").err())
                    .contains("no keys are known to have been copied from " + otherName);
            Tool.Result last = intoDatabase(3, from, "--final", "--output=json");
            assertThat(last.exitCode()).as("%s", last).isZero();
            assertThat(last.out()).contains("\"result\":\"equal\"", "\"deleted\":1");
            assertThat(target.exists("session")).isFalse();
            target.select(3);
            assertThat(target.keys("*")).containsExactly("session");
            assertThat(target.ttl("session")).isBetween(500L, 600L);
            source.select(5);
            source.del("elsewhere");
        }
    }

    @Test
    void collectionsAreCopiedComparedAndDeleted() {
        String from = "127.0.0.1:" + redis.port() + "/7";
        try (SeededCollections source = new SeededCollections(redis.port(), 7);
                SeededCollections target = new SeededCollections(node.port(), 7)) {
            source.fill();
            target.call("SET", "stream1", "another type");
            Tool.Result copied = intoDatabase(7, from);
            assertThat(copied.err()).contains("type: 1", "pass 2: wrote 0 keys");
            assertThat(target.content()).isEqualTo(source.content());

            source.call("LMOVE", "long elements", "long elements", "LEFT", "RIGHT");
            source.call("XACK", "stream30", "workers", "2-1");
            source.call("DEL", "emptied");
            source.call("SET", "never used", "a string now");
            Tool.Result last = intoDatabase(7, from, "--final", "--output=json");
            assertThat(last.err())
                    .contains("pass 1: wrote 3 keys that differed (type: 1, value: 2)");
            assertThat(last.out()).contains("\"result\":\"equal\"", "\"deleted\":1");
            assertThat(target.content()).isEqualTo(source.content());
            source.call("FLUSHDB");
        }
    }

    private static Tool.Result intoDatabase(int database, String from, String... options) {
        List<String> words =
                new ArrayList<>(List.of("load", "--from-redis", from, "--database=" + database));
        words.addAll(List.of(options));
        return Tool.kv(cluster.dir(), "127.0.0.1:" + node.port(), "", words.toArray(new String[0]));
    }

    private static void compare() {
        try (Jedis source = new Jedis("127.0.0.1", redis.port());
                Jedis target = new Jedis("127.0.0.1", node.port(), 60_000)) {
            Await.until(
                    "short-lived keys have expired",
                    Duration.ofSeconds(30),
                    () -> source.keys(SHORT_LIVED_PREFIX + "*").isEmpty()
                            && target.keys(SHORT_LIVED_PREFIX + "*").isEmpty());
            assertThat(source.del("jobs")).isEqualTo(1);
            TreeSet<String> expected = keys(source);
            assertThat(expected).hasSizeGreaterThan(KEYS / 4);
            assertThat(keys(target)).isEqualTo(expected);
            for (String text : expected) {
                byte[] key = text.getBytes(ISO_8859_1);
                assertThat(target.get(key)).as(text).isEqualTo(source.get(key));
                assertThat(Math.abs(target.pexpireTime(key) - source.pexpireTime(key)))
                        .as(text)
                        .isLessThanOrEqualTo(EXPIRY_TOLERANCE_MS);
            }
        }
    }

    private static TreeSet<String> keys(Jedis jedis) {
        TreeSet<String> all = new TreeSet<>();
        jedis.keys("*".getBytes(ISO_8859_1)).forEach(key -> all.add(new String(key, ISO_8859_1)));
        return all;
    }
}
