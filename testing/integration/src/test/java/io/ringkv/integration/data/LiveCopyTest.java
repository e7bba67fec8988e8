package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Real servers follow a cluster of three nodes. */
class LiveCopyTest extends MigrationTestBase {
    private static final String FUNCTION =
            "#!lua name=copied\nredis.register_function{function_name='one', callback=function() return 1 end, flags={'no-writes'}}";

    @AfterEach
    void deleteFunctions() {
        call(node.port(), "FUNCTION FLUSH");
    }

    private void assertEqualAfterWait(RealRedis redis, int database) {
        kv("live-copy", "wait", redis.address()).assertSucceeded();
        try (SeededCollections source = new SeededCollections(node.port(), database);
                SeededCollections copy = new SeededCollections(redis.port(), database)) {
            assertThat(copy.content()).isNotEmpty().isEqualTo(source.content());
        }
        assertNoCommandFailed(redis);
    }

    @Test
    void redis7GetsEveryTypeBySnapshotAndAsChanges() throws IOException {
        copyEveryType(REDIS_7, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_8, VALKEY})
    @Tag("full")
    void newerServersGetExpiringFieldsToo(String program) throws IOException {
        copyEveryType(program, true);
    }

    private void copyEveryType(String program, boolean hasDeadlines) throws IOException {
        RealRedis redis = redis(program, "");
        try (SeededCollections early = new SeededCollections(node.port(), 0);
                SeededCollections late = new SeededCollections(node.port(), 5)) {
            early.fill();
            follow(redis, cluster.nodes().get(2));
            late.fill();
            if (hasDeadlines) {
                late.fillWithDeadlines();
            }
            late.call("FUNCTION", "LOAD", FUNCTION);
            late.call("XGROUP", "CREATE", "trimmed", "g", 0, "MKSTREAM");
            for (int i = 0; i < 9; i++) {
                late.call("XADD", "trimmed", "MAXLEN", 3, "*", "f", "v");
                late.call("XREADGROUP", "GROUP", "g", "c", "NOACK", "STREAMS", "trimmed", ">");
            }
        }

        assertEqualAfterWait(redis, 0);
        assertEqualAfterWait(redis, 5);
        Await.until(
                "the function arrives",
                Tool.TIMEOUT,
                () -> call(redis.port(), "FUNCTION LIST").contains("copied"));
        assertThat(call(cluster.nodes().get(2).port(), "INFO replication"))
                .contains(
                        "connected_slaves:1",
                        "slave0:ip=127.0.0.1,port=" + redis.port() + ",state=online,offset=");
        assertThat(kv("status").out())
                .containsPattern("the live copy " + redis.address() + " is [0-9,]+ ms behind");
    }

    /** No Redis with the search module is available, but one without it logs each command that it does not know. */
    @Test
    void indexesAreSentToATargetWithSearchAndStopAnyOther() throws IOException {
        call(node.port(), "FT.CREATE docs SCHEMA color TAG", "SET k v");
        RealRedis without = redis(REDIS_7, "");
        call(without.port(), "REPLICAOF 127.0.0.1 " + node.port());
        Await.until(
                "the snapshot is refused",
                Tool.TIMEOUT,
                () -> kv("live-copy", "status", without.address())
                        .out()
                        .contains("the search index docs, which redis-7 could not load"));
        call(without.port(), "REPLICAOF NO ONE");

        RealRedis with = redis(REDIS_7, "");
        call(node.port(), "CONFIG SET rdb-target redis-stack-7.2");
        try {
            follow(with, node);
        } finally {
            call(node.port(), "CONFIG SET rdb-target auto");
        }
        awaitLog(with, "'FT.CREATE', with args beginning with: 'docs' 'SCHEMA' 'color' 'TAG'");
        call(node.port(), "FT.DROPINDEX docs");
        awaitLog(with, "'FT.DROPINDEX', with args beginning with: 'docs'");
    }

    private static void awaitLog(RealRedis redis, String text) {
        Await.until(
                text,
                Tool.TIMEOUT,
                () -> contentOf(redis.dir().resolve("log").toFile()).contains(text));
    }

    /** The list takes several pages, during which the file has only properties. */
    @Test
    void aReplicaGetsBytesWhileTheSnapshotHasNoKeyForIt() throws IOException {
        for (int i = 0; i < 20; i++) {
            call(node.port(), "RPUSH list" + (" " + "e".repeat(10_000)).repeat(20));
        }
        RealRedis redis = redis(REDIS_7, "--loglevel debug");

        follow(redis, node);

        assertEqualAfterWait(redis, 0);
        awaitLog(redis, "Unrecognized RDB AUX field: 'ringkv'");
    }

    @Test
    void theCopyOfSeveralPrimariesShowsOnlyWholeTransactions() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        follow(redis, node);
        Set<String> seen = new HashSet<>();

        try (RespWire writer = new RespWire(node.port(), Tool.TIMEOUT);
                RespWire reader = new RespWire(redis.port(), Tool.TIMEOUT)) {
            for (int i = 0; seen.size() < 10 && i < 100_000; i++) {
                String value = Integer.toString(i);
                assertThat(writer.call("MSET", "a", value, "b", value, "c", value, "d", value))
                        .isEqualTo("+OK\r\n");
                if (i % 20 == 19) {
                    assertThat(writer.call("FLUSHDB")).isEqualTo("+OK\r\n");
                }
                String values = reader.call("MGET", "a", "b", "c", "d");
                assertThat(values).matches("\\*4\r\n(\\$-1\r\n|\\$\\d+\r\n\\d+\r\n)\\1{3}");
                seen.add(values);
            }
        }

        assertThat(seen).hasSize(10);
        assertThat(call(redis.port(), "INFO commandstats"))
                .contains("cmdstat_exec")
                .doesNotContain("function|flush");
    }

    @Test
    void aHungCopyDelaysNoWriteAndCatchesUpLater() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        follow(redis, node);

        Tool.signal(dir, "-STOP", redis.process());
        try {
            // More than the buffers of the sockets hold.
            for (int i = 0; i < 60; i++) {
                assertThat(call(node.port(), "SET key" + i + " " + "v".repeat(500_000)))
                        .isEqualTo("OK");
            }
            call(node.port(), "DEL key0");
            assertThat(call(node.port(), "SET k v", "WAIT 9 200")).isIn("1", "2");
        } finally {
            Tool.signal(dir, "-CONT", redis.process());
        }

        assertEqualAfterWait(redis, 0);
    }

    @Test
    void aKeyThatTheCopyCouldNotLoadStopsItUntilTheKeyIsDeleted() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        call(node.port(), "SET kept 1");
        follow(redis, node);

        call(node.port(), "JSON.SET document $ 1");

        Tool.Result stopped = kv("live-copy", "wait", redis.address());
        assertThat(stopped.exitCode()).isEqualTo(9);
        assertThat(stopped.out())
                .contains("the key document is a JSON document, which redis-7 could not load");
        awaitInfo(redis, "master_link_status:down");
        assertThat(call(redis.port(), "GET kept")).isEqualTo("1");

        call(node.port(), "DEL document", "SET later 1");
        awaitInfo(redis, "master_link_status:up");
        assertEqualAfterWait(redis, 0);
    }

    @Test
    void aLibraryThatRedisCouldNotLoadStopsTheCopyAndNeverReachesIt() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        follow(redis, node);

        try (SeededCollections source = new SeededCollections(node.port(), 0)) {
            source.call("FUNCTION", "LOAD", FUNCTION.replace("redis.", "server."));
        }

        Await.until(
                "the next snapshot is refused too",
                Tool.TIMEOUT,
                () -> node.logText()
                        .contains(
                                "snapshot: the function library copied calls the API by Valkey's name"));
        assertThat(kv("live-copy", "status", redis.address()).exitCode()).isEqualTo(9);
        assertThat(call(redis.port(), "PING")).isEqualTo("PONG");
    }

    @Test
    @Tag("full")
    void waitingForAllCopiesFailsWhileANodeIsDown() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        follow(redis, node);

        cluster.nodes().get(2).kill9();

        Await.until(
                "the node is down",
                Tool.TIMEOUT,
                () -> kv("live-copy").err().contains("is not up"));
        assertThat(kv("live-copy", "wait").exitCode()).isEqualTo(9);
        kv("live-copy", "wait", redis.address()).assertSucceeded();
        cluster.restore();
    }

    @Test
    void waitingFailsIfOneOfTwoCopiesWithTheSameAddressHasStopped() throws IOException {
        String announced = "--replica-announce-ip 127.0.0.9 --replica-announce-port 6379";
        RealRedis first = redis(REDIS_7, announced);
        follow(first, node);
        follow(redis(REDIS_7, announced), node);

        call(first.port(), "REPLICAOF NO ONE");

        assertThat(kv("live-copy", "wait", "127.0.0.9:6379").exitCode()).isEqualTo(9);
        follow(first, node);
        kv("live-copy", "wait", "127.0.0.9:6379").assertSucceeded();
    }

    @Test
    void waitingFailsForACopyThatIsUnknownOrWasDisconnected() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        // A tool may follow without a port of its own.
        try (RespWire tool = new RespWire(node.port(), Tool.TIMEOUT)) {
            assertThat(tool.call("PSYNC", "?", "-1")).startsWith("+FULLRESYNC");
            Await.until(
                    "it is listed",
                    Tool.TIMEOUT,
                    () -> kv("live-copy").out().contains("127.0.0.1:0 "));
            assertThat(kv("live-copy", "wait", redis.address()).exitCode()).isEqualTo(1);
        }
        follow(redis, node);
        assertThat(call(node.port(), "CLIENT LIST TYPE replica")).contains("flags=S");

        call(redis.port(), "REPLICAOF NO ONE");

        assertThat(kv("live-copy", "wait", redis.address()).exitCode()).isEqualTo(9);
        Tool.Result gone = kv("live-copy", "wait");
        assertThat(gone.exitCode()).isEqualTo(9);
        assertThat(gone.out()).contains("its connection was closed");
    }
}
