package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.ErrorCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Fetches snapshots as {@code redis-cli --rdb} does, and has Redis load them. */
@Tag("machine")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RdbSnapshotTest {
    private static final String OK = "+OK\r\n";
    private static final String FILL =
            "for i = 1, 3000 do redis.call('hset', KEYS[1], i, string.rep(i, 200)) end";

    /** Of the pending entries, one is trimmed, one is deleted, and one looks like a placeholder. */
    private static final String STREAMS = """
            XADD s 1-1 a b
            XADD s 2-1 \s
            XADD s 3-1 a b
            XADD s 4-1 a b
            XGROUP CREATE s g 0
            XREADGROUP GROUP g c STREAMS s >
            XTRIM s MINID 2
            XDEL s 3-1
            XADD t 1-1 a b
            XADD t 2-1 a b
            XGROUP CREATE t g 0
            XREADGROUP GROUP g c STREAMS t >
            XTRIM t MINID 2
            XGROUP CREATE empty g $ MKSTREAM""";

    private final Path dir = Files.createTempDirectory("ringkv-rdb");
    private final int port = Tool.freePort();
    private final RealServer server = new RealServer(
            "s1",
            port,
            dir,
            List.of(
                    Tool.KV,
                    "server",
                    "--port=" + port,
                    "--shards=2",
                    "--cluster-port=0",
                    "--coordinator-port=" + Tool.freePort(),
                    "--log-port=" + Tool.freePort()));

    RdbSnapshotTest() throws IOException {}

    /** The hashes take several pages, on both shards. */
    @BeforeAll
    void start() throws IOException {
        server.start();
        Await.until(
                "the cluster takes functions",
                Tool.TIMEOUT,
                () -> call(port, "FUNCTION", "FLUSH").equals(OK));
        try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
            wire.call(
                    "FUNCTION",
                    "LOAD",
                    "#!lua name=lib\nredis.register_function('one', function() return 1 end)");
            for (int i = 0; i < 8; i++) {
                assertThat(wire.call("EVAL", FILL, "1", "hash" + i)).isEqualTo("$-1\r\n");
            }
            wire.call("SELECT", "3");
            for (String command : STREAMS.split("\n", -1)) {
                assertThat(wire.call(command.split(" ", -1))).doesNotStartWith("-");
            }
            assertThat(wire.call("SETRANGE", "sparse", "300000", "end")).isEqualTo(":300003\r\n");
            assertThat(wire.call("SET", "string", "v", "PXAT", "4000000000000")).isEqualTo(OK);
        }
    }

    @AfterAll
    void stop() throws IOException {
        server.kill9();
        Tool.delete(dir);
    }

    private static String call(int to, String... words) throws IOException {
        try (RespWire wire = new RespWire(to, Tool.TIMEOUT)) {
            return wire.call(words);
        }
    }

    private Tool.Result fetch(String option) {
        return Tool.run(dir, "", "redis-cli", "-p", "" + port, option, "dump.rdb");
    }

    private RealRedis loadIntoRedis() throws IOException {
        RealRedis redis = new RealRedis("--dir", dir.toString());
        Await.until(
                "Redis has loaded the file",
                Tool.TIMEOUT,
                () -> call(redis.port(), "DBSIZE").startsWith(":"));
        return redis;
    }

    private void assertFileHasEverything() throws IOException {
        try (RealRedis redis = loadIntoRedis();
                RespWire wire = new RespWire(redis.port())) {
            assertThat(wire.call("DBSIZE")).isEqualTo(":8\r\n");
            for (int i = 0; i < 8; i++) {
                assertThat(wire.call("HLEN", "hash" + i)).isEqualTo(":3000\r\n");
                assertThat(wire.call("HGET", "hash" + i, "2999")).contains("2999".repeat(200));
            }
            assertThat(wire.call("FCALL", "one", "0")).isEqualTo(":1\r\n");
            wire.call("SELECT", "3");
            assertThat(wire.call("PEXPIRETIME", "string")).isEqualTo(":4000000000000\r\n");
            assertSameReplies(
                    wire,
                    "GET sparse",
                    "XRANGE s - +",
                    "XRANGE t - +",
                    "XPENDING s g",
                    "XPENDING t g",
                    "XPENDING empty g",
                    "XLEN s");
        }
    }

    private void assertSameReplies(RespWire redis, String... commands) throws IOException {
        try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
            wire.call("SELECT", "3");
            for (String command : commands) {
                assertThat(redis.call(command.split(" ", -1)))
                        .as(command)
                        .isEqualTo(wire.call(command.split(" ", -1)));
            }
        }
    }

    @Test
    void redisLoadsWhatItsCliFetches() throws IOException {
        fetch("--rdb").assertSucceeded();

        assertFileHasEverything();
    }

    @Test
    void aClientThatKnowsNoEndMarkGetsTheLength() throws IOException {
        try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
            String length = wire.send(RespWire.command(List.of("SYNC"))).line().strip();
            // Empty lines keep the connection alive until the file is ready.
            while (length.isEmpty()) {
                length = wire.line().strip();
            }
            String file = wire.readToEnd();

            assertThat(length).isEqualTo("$" + file.length());
            Files.writeString(dir.resolve("dump.rdb"), file, StandardCharsets.ISO_8859_1);
        }
        assertFileHasEverything();
    }

    @Test
    void functionsCanBeFetchedAlone() throws IOException {
        fetch("--functions-rdb").assertSucceeded();

        try (RealRedis redis = loadIntoRedis()) {
            assertThat(call(redis.port(), "DBSIZE")).isEqualTo(":0\r\n");
            assertThat(call(redis.port(), "FCALL", "one", "0")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void aKeyThatTheTargetCouldNotLoadFailsTheTransferAndIsNamed() throws IOException {
        assertThat(call(port, "JSON.SET", "document", "$", "1")).isEqualTo(OK);
        assertThat(call(port, "CONFIG", "SET", "rdb-target", "redis-7.0")).isEqualTo(OK);
        try {
            assertThat(fetch("--rdb").exitCode()).isNotZero();
            Await.until(
                    "the log names the key",
                    Tool.TIMEOUT,
                    () -> server.logText()
                            .contains("is a JSON document, which redis-7.0 could not load"));
        } finally {
            call(port, "DEL", "document");
        }
    }

    @Test
    void aReplicaIsDisconnectedWhenItsUserMayNoLongerReadAllKeys() throws IOException {
        assertThat(call(port, "ACL SETUSER replica on nopass ~* +psync +backup".split(" ", -1)))
                .isEqualTo(OK);
        try (RespWire replica = new RespWire(port, Tool.TIMEOUT);
                Wire typed = server.wire()) {
            assertThat(replica.call("AUTH", "replica", "any")).isEqualTo(OK);
            assertThat(replica.call("PSYNC", "?", "-1")).startsWith("+FULLRESYNC");

            assertThat(call(port, "ACL", "SETUSER", "replica", "resetkeys", "~a*"))
                    .isEqualTo(OK);

            Await.until(
                    "the copy stops",
                    Duration.ofSeconds(40),
                    () -> call(port, "INFO", "replication").contains("stopped_copy0"));
            assertThat(typed.call("AUTH replica any").isOk()).isTrue();
            assertThat(typed.call("BACKUP FOLLOW redis-7.4").isError(ErrorCode.NOT_AUTHORIZED))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "~* +@all -@admin",
                "~a* +@all",
                "%W~* +@all",
                "~* db=0 +@all",
                "~* +get (+sync +psync)"
            })
    void aSnapshotNeedsAdministrationAndAllKeysOfAllDatabases(String rules) throws IOException {
        assertThat(call(port, ("ACL SETUSER limited reset on nopass " + rules).split(" ", -1)))
                .isEqualTo(OK);
        try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
            assertThat(wire.call("AUTH", "limited", "any")).isEqualTo(OK);

            assertThat(wire.call("SYNC")).startsWith("-NOPERM");
            assertThat(wire.call("PSYNC", "?", "-1")).startsWith("-NOPERM");
        }
    }
}
