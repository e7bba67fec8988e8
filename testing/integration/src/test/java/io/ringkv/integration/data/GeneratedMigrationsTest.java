package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealRedis;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Moves a generated history in each way that {@code kv load} has, and back by a live copy, and compares both sides with a reader of its own. */
class GeneratedMigrationsTest extends MigrationTestBase {
    private static final long SEED = Long.getLong("ringkv.migration.seed", 1);
    private static final int COMMANDS = Integer.getInteger("ringkv.migration.commands", 2_000);

    @Test
    void everyMethodGivesTheDataOfRedis7() throws IOException {
        moveInEveryWay(REDIS_7, "yes");
    }

    @ParameterizedTest
    @CsvSource({REDIS_8 + ",no", VALKEY + ",yes"})
    @Tag("full")
    void everyMethodGivesTheDataOfNewerServers(String program, String preamble) throws IOException {
        moveInEveryWay(program, preamble);
    }

    @Test
    void theDataOfRedis7ComesBackAfterWritesAndAFailover() throws IOException {
        moveThereAndBack(REDIS_7);
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_8, VALKEY})
    @Tag("full")
    void theDataOfNewerServersComesBackAfterWritesAndAFailover(String program) throws IOException {
        moveThereAndBack(program);
    }

    private void moveThereAndBack(String program) throws IOException {
        RealRedis redis = redis(program, "");
        GeneratedHistory before = new GeneratedHistory(SEED + program.hashCode(), redis.port());
        before.write(COMMANDS);
        loadLive(redis, () -> before.write(COMMANDS)).assertSucceeded();
        assertEqual(redis, "the move");

        GeneratedHistory after = new GeneratedHistory(SEED, node.port());
        follow(redis, node);
        after.write(COMMANDS);
        CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> after.write(COMMANDS));
        cluster.nodes().get(1).kill9();
        writes.join();
        after.write(COMMANDS);
        cluster.restore();
        after.write(COMMANDS);

        kv("live-copy", "wait", redis.address()).assertSucceeded();
        call(redis.port(), "REPLICAOF NO ONE");
        assertEqual(redis, "the way back");
        assertNoCommandFailed(redis);
    }

    private void moveInEveryWay(String program, String preamble) throws IOException {
        RealRedis primary = redis(
                program,
                "--enable-debug-command local --appendonly yes --appendfsync no --aof-use-rdb-preamble "
                        + preamble);
        RealRedis replica = replicaOf(primary, program);
        GeneratedHistory history = new GeneratedHistory(SEED + program.hashCode(), primary.port());
        Runnable writeMore = () -> {
            history.write(COMMANDS);
            assertThat(call(primary.port(), "PUBLISH all written", "WAIT 1 0")).isEqualTo("1");
        };
        writeMore.run();
        call(primary.port(), "BGREWRITEAOF");
        awaitInfo(primary, "aof_rewrite_in_progress:0");

        loadLive(primary, writeMore).assertSucceeded();
        assertMoved(primary, "live from the primary");

        loadLive(replica, writeMore).assertSucceeded();
        assertMoved(replica, "live from a replica");

        // Redis does not log everything, such as some idle consumers, so the reference is what it
        // makes of its own log.
        call(primary.port(), "DEBUG LOADAOF");

        load(primary.dir().resolve("appendonlydir").toString()).assertSucceeded();
        assertMoved(primary, "the append-only log");

        call(primary.port(), "SAVE");
        load(primary.dir().resolve("dump.rdb").toString()).assertSucceeded();
        assertMoved(primary, "the snapshot");

        for (int database : GeneratedHistory.DATABASES) {
            load(
                            "--from-redis=" + primary.address() + "/" + database,
                            "--database=" + database,
                            "--final")
                    .assertSucceeded();
        }
        assertMoved(primary, "scanning");
    }

    private static void assertMoved(RealRedis redis, String method) {
        assertEqual(redis, method);
        emptyCluster();
    }

    private static void assertEqual(RealRedis redis, String method) {
        for (int database : GeneratedHistory.DATABASES) {
            try (SeededCollections source = new SeededCollections(redis.port(), database);
                    SeededCollections target = new SeededCollections(node.port(), database)) {
                Map<String, String> expected = source.movableContent();
                Map<String, String> actual = target.movableContent();
                assertThat(expected).hasSizeGreaterThan(10);
                assertThat(Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                                .distinct()
                                .filter(key -> !Objects.equals(expected.get(key), actual.get(key)))
                                .map(key -> key + ": " + actual.get(key) + " instead of "
                                        + expected.get(key)))
                        .as("differences in database %d after %s", database, method)
                        .isEmpty();
            }
        }
    }
}
