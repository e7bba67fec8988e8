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
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** {@code kv load --from-redis --live} while applications write. */
@Tag("machine")
@Tag("full")
class LiveMoveTest extends SharedClusterTestBase {
    private static final List<String> NO_DELAY = List.of("--repl-diskless-sync-delay", "0");

    /** Several of these reach a replica as other commands. Each # is the number of the round. */
    private static final List<String> WRITES = List.of(
            "INCR {a}counter",
            "APPEND {b}text #",
            "SET session# value EX 100000",
            "MSET {a}x # {a}y #",
            "INCRBYFLOAT {c}float 0.5",
            "HINCRBY {b}hash f# 3",
            "HINCRBYFLOAT {b}hash float 0.5",
            "RPUSH {c}queue a# b#",
            "BLMOVE {c}queue {c}done LEFT RIGHT 1",
            "SADD {a}set a# b#",
            "SPOP {a}set",
            "ZADD {b}scores # a# 0.5 b#",
            "ZPOPMIN {b}scores",
            "XADD {c}stream MAXLEN ~ 1000 * round #",
            "XREADGROUP GROUP g c# STREAMS {c}stream >",
            "PFADD {a}visitors #",
            "EVAL redis.call('set',KEYS[1],redis.call('time')[2])redis.call('rename',KEYS[1],KEYS[2]) 2 {b}old {b}new",
            "PUBLISH channel #");

    private final List<RealRedis> servers = new ArrayList<>();
    private final List<Process> loads = new ArrayList<>();

    @TempDir
    private Path dir = Path.of("");

    @AfterEach
    void stop() throws IOException {
        loads.forEach(Process::destroyForcibly);
        for (RealRedis server : servers) {
            server.close();
        }
        cluster.restore();
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            assertThat(wire.call("FLUSHALL")).isEqualTo("+OK\r\n");
        }
    }

    private RealRedis redis(String program, String... options) throws IOException {
        List<String> all = new ArrayList<>(NO_DELAY);
        all.addAll(List.of(options));
        servers.add(new RealRedis(program, all));
        return servers.get(servers.size() - 1);
    }

    private Process start(String address, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Tool.KV, "--server=" + node.address(), "load", "--from-redis", address, "--live"));
        command.addAll(List.of(options));
        ProcessBuilder builder = Tool.builder(dir, command)
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("output").toFile());
        builder.environment().put("XDG_CACHE_HOME", dir.toString());
        loads.add(builder.start());
        return loads.get(loads.size() - 1);
    }

    private String output() throws IOException {
        return Files.readString(dir.resolve("output"));
    }

    private void awaitSnapshot(Process load) throws IOException {
        Await.until(
                "the snapshot is loaded",
                Tool.TIMEOUT,
                () -> output().contains("press Enter") || !load.isAlive());
        assertThat(output()).contains("press Enter");
    }

    private int exitCode(Process load) throws InterruptedException {
        assertThat(load.waitFor(Tool.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return load.exitValue();
    }

    private int pressEnter(Process load) throws IOException, InterruptedException {
        assertThat(load.isAlive()).as(output()).isTrue();
        load.getOutputStream().write('\n');
        load.getOutputStream().flush();
        return exitCode(load);
    }

    /** The stream alone must have made both sides equal, so the comparison repairs nothing. */
    private void finish(Process load) throws IOException, InterruptedException {
        assertThat(pressEnter(load)).as(output()).isZero();
        assertThat(output())
                .contains("pass 1: wrote 0 keys", "equal")
                .doesNotContain("pass 2", "has failed");
    }

    private void write(RealRedis redis, int database, int from, int to) {
        StringBuilder lines =
                new StringBuilder(from == 0 ? "XGROUP CREATE {c}stream g $ MKSTREAM\n" : "");
        for (int round = from; round < to; round++) {
            for (String command : WRITES) {
                lines.append(command.replace("#", Integer.toString(round))
                                .replaceFirst("(redis\\S+)", "\"$1\""))
                        .append('\n');
            }
        }
        Tool.Result written = Tool.run(
                dir,
                lines.toString(),
                "redis-cli",
                "-c",
                "-p",
                "" + redis.port(),
                "-n",
                "" + database);
        assertThat(written.out() + written.err()).doesNotContain("ERR", "Invalid");
    }

    private void assertEqual(int database) {
        Map<String, String> expected = new TreeMap<>();
        for (RealRedis server : servers) {
            try (SeededCollections source = new SeededCollections(server.port(), database)) {
                expected.putAll(source.content());
            }
        }
        try (SeededCollections target = new SeededCollections(node.port(), database)) {
            assertThat(target.content()).hasSizeGreaterThan(10).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-server-8.8", "valkey-server-9.1"})
    void theMoveSurvivesALostConnectionAndALostNode(String program) throws Exception {
        RealRedis redis =
                redis(program, "--repl-diskless-sync", program.startsWith("redis") ? "yes" : "no");
        try (SeededCollections source = new SeededCollections(redis.port(), 9)) {
            source.call(
                    "ACL",
                    "SETUSER",
                    "mover",
                    "on",
                    ">secret",
                    "~*",
                    "+@read",
                    "+info",
                    "+psync",
                    "+replconf",
                    "+select");
            source.call("SET", "flushed", "later");
            write(redis, 0, 0, 20);
            Process load = start("redis://mover:secret@" + redis.address());
            write(redis, 0, 20, 100);
            awaitSnapshot(load);
            source.call("FLUSHDB");
            write(redis, 4, 0, 50);
            source.call("CLIENT", "KILL", "TYPE", "replica");
            write(redis, 4, 50, 100);
            // The only server that the command was given.
            node.kill9();
            write(redis, 0, 100, 200);
            finish(load);
        }
        assertThat(output()).contains("reconnecting");
        cluster.restore();
        assertEqual(0);
        assertEqual(4);
    }

    @Test
    void everyShardOfARedisClusterIsFollowed() throws Exception {
        List<String> create =
                new ArrayList<>(List.of("redis-cli", "--cluster-yes", "--cluster", "create"));
        for (int i = 0; i < 3; i++) {
            create.add(redis(
                            "redis-server-8.8",
                            "--cluster-enabled",
                            "yes",
                            "--cluster-port",
                            "" + Tool.freePort())
                    .address());
        }
        Tool.runOrFail(dir, create.toArray(String[]::new));
        for (RealRedis server : servers) {
            try (RespWire wire = new RespWire(server.port())) {
                Await.until(
                        "the cluster forms",
                        Tool.TIMEOUT,
                        () -> wire.call("CLUSTER", "INFO").contains("cluster_state:ok"));
            }
        }
        write(servers.get(0), 0, 0, 20);
        Process load = start(servers.get(1).address());
        awaitSnapshot(load);
        write(servers.get(0), 0, 20, 100);
        finish(load);
        assertThat(output()).contains("3 Redis server");
        assertEqual(0);

        try (SeededCollections first = new SeededCollections(servers.get(0).port(), 0);
                SeededCollections second = new SeededCollections(servers.get(1).port(), 0)) {
            first.call("CLUSTER", "SETSLOT", 7, "MIGRATING", second.call("CLUSTER", "MYID"));
        }
        Tool.Result refused = Tool.kv(
                dir,
                node.address(),
                "",
                "load",
                "--final",
                "--from-redis",
                servers.get(2).address());
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err()).contains("is migrating slot 7");
    }

    @Test
    void theComparisonDeletesAWrongResultButNoOtherKeyAndFailsOnAValueThatGrewTooLarge()
            throws Exception {
        RealRedis redis = redis("redis-server-8.8");
        try (SeededCollections source = new SeededCollections(redis.port(), 0);
                SeededCollections later = new SeededCollections(redis.port(), 1);
                SeededCollections target = new SeededCollections(node.port(), 0)) {
            List.of("{a}all", "{a}active", "{a}idle")
                    .forEach(key -> source.call("SADD", key, "u1"));
            target.call("SADD", "{a}foreign", "u2");
            Process load = start(redis.address(), "--among-others");
            awaitSnapshot(load);
            // As if it had expired here before its renewal arrived.
            target.call("DEL", "{a}active");
            source.call("SDIFFSTORE", "{a}idle", "{a}all", "{a}active", "{a}foreign");
            later.call("SETBIT", "visitors", 20_000_000, 1);

            assertThat(pressEnter(load)).as(output()).isEqualTo(4);
            assertThat(output()).contains("cannot take visitors in database 1: value longer");
            assertThat(target.content()).containsOnlyKeys("{a}all", "{a}active", "{a}foreign");
        }
    }

    @Test
    void aMoveThatNobodyCouldEndIsRefused() {
        Tool.Result refused = Tool.run(
                dir,
                "",
                "sh",
                "-c",
                "\"$0\" load --server=$1 --live --from-redis $1 </dev/null",
                Tool.KV,
                node.address());
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("has no stdin");
    }

    @Test
    void aCommandThatRingKvLacksIsNamedAndEndsTheMove() throws Exception {
        RealRedis redis = redis("redis-server-8.8");
        try (SeededCollections source = new SeededCollections(redis.port(), 0)) {
            source.call("HSET", "cart", "apples", "3");
            Process load = start(redis.address());
            awaitSnapshot(load);
            source.call("VADD", "vectors", "VALUES", 2, 1, 2, "element");
            assertThat(exitCode(load)).isEqualTo(4);
            assertThat(output())
                    .contains("VADD vectors: unknown command", "--partial", "incomplete copy");

            assertThat(exitCode(start(redis.address()))).isEqualTo(4);
            assertThat(output()).contains("RingKV has keys already");

            load = start(redis.address(), "--among-others", "--partial");
            awaitSnapshot(load);
            source.call("FUNCTION", "FLUSH");
            assertThat(exitCode(load)).isEqualTo(4);
            assertThat(output())
                    .contains("vectors: type vectorset", "would delete data from elsewhere");
        }
    }
}
