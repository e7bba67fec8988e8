package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;

/** Sources that are replicas, fail over, close connections, restrict their user, or migrate slots. */
@Tag("full")
class MigrationSourcesTest extends MigrationTestBase {
    @Test
    void theStreamOfAReplicaContinuesInItsDatabase() throws IOException {
        RealRedis primary = redis(REDIS_7, "");
        RealRedis replica = replicaOf(primary, REDIS_7);
        call(primary.port(), "SELECT 3", "SET before 1", "WAIT 1 0");
        call(node.port(), "SET k ours");

        loadLive(
                        replica,
                        () -> call(primary.port(), "SELECT 3", "SET k theirs", "WAIT 1 0"),
                        "--among-others")
                .assertSucceeded();

        assertThat(call(node.port(), "GET k")).isEqualTo("ours");
        assertThat(call(node.port(), "SELECT 3", "GET k")).isEqualTo("theirs");
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_7, REDIS_8, VALKEY})
    void aFailoverOfTheSourcePromotesARealReplica(String program) throws IOException {
        RealRedis primary = redis(program, "");
        RealRedis replica = redis(program, "");
        call(primary.port(), "SET k before");

        Tool.Result moved = loadLive(primary, () -> {
            call(replica.port(), "REPLICAOF 127.0.0.1 " + primary.port());
            awaitInfo(primary, "port=" + replica.port() + ",state=online");
            call(primary.port(), "FAILOVER");
            awaitInfo(primary, "role:slave");
            assertThat(call(primary.port(), "INFO")).contains("master_port:" + replica.port());
            awaitInfo(primary, "master_link_status:up");
            call(replica.port(), "SET k after", "WAIT 1 0");
        });

        moved.assertSucceeded();
        assertThat(call(node.port(), "GET k")).isEqualTo("after");
    }

    @Test
    void aReplicaWithoutItsPrimaryIsRefused() throws IOException {
        RealRedis replica = redis(REDIS_7, "");
        call(
                replica.port(),
                "SET k stale",
                "REPLICAOF 127.0.0.1 " + Tool.freePort(),
                "ACL SETUSER reader on >secret ~* +@read");

        assertThat(load("--final", "--from-redis=" + replica.address()).err())
                .contains("may be stale");
        assertThat(load("--final", "--from-redis=redis://reader:secret@" + replica.address())
                        .err())
                .contains("is a replica", "+info");
        assertThat(call(node.port(), "DBSIZE")).isEqualTo("0");
    }

    /** Debian's Redis 7.0 allows this XSETID. */
    @Test
    void aStreamWhoseLastIdIsBelowADeletedOneIsLoaded() throws IOException {
        RealRedis redis = redis("redis-server", "");
        call(redis.port(), "XADD s 1-1 a b", "XADD s 5-1 a b", "XDEL s 5-1", "XSETID s 2-0");

        loadLive(redis, () -> {}).assertSucceeded();

        assertThat(call(node.port(), "XADD s 2-* c d")).isEqualTo("2-1");
    }

    @Test
    void aGroupWhoseCounterIsAheadKeepsItsUndeliveredEntries() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        call(
                redis.port(),
                "XADD s 1-1 a b",
                "XADD s 2-1 a b",
                "XSETID s 2-1 ENTRIESADDED 9",
                "XGROUP CREATE s g 1-1 ENTRIESREAD 8",
                "XSETID s 2-1 ENTRIESADDED 2");

        load("--final", "--from-redis=" + redis.address()).assertSucceeded();

        assertThat(call(node.port(), "XREADGROUP GROUP g c STREAMS s >")).contains("2-1");
    }

    @Test
    void aLiveMoveSurvivesClosedConnections() throws IOException {
        RealRedis redis = redis(REDIS_7, "");

        loadLive(redis, () -> call(redis.port(), "SET k v", "CLIENT KILL TYPE normal"))
                .assertSucceeded();

        assertThat(call(node.port(), "GET k")).isEqualTo("v");
    }

    @Test
    void idleConnectionsAreKeptAlive() throws IOException {
        RealRedis redis = redis(REDIS_7, "");

        loadLive(
                        redis,
                        () -> Await.until(
                                "the idle connection sends a command",
                                Tool.TIMEOUT,
                                () -> call(redis.port(), "CLIENT LIST").contains("cmd=hello")))
                .assertSucceeded();
    }

    @Test
    void documentsAreCopiedAndFiltersAreNamed() throws IOException {
        try (RealRedis source = RealRedis.kvrocks()) {
            call(source.port(), "JSON.SET doc $ {\"a\":[1,2.5,\"x\"]}", "EXPIRE doc 9999");
            load("--final", "--from-redis=" + source.address()).assertSucceeded();
            assertThat(call(node.port(), "JSON.GET doc")).isEqualTo("{\"a\":[1,2.5,\"x\"]}");
            assertThat(call(node.port(), "TTL doc")).hasSize(4);

            call(source.port(), "BF.ADD filter item");
            Tool.Result refused = load("--final", "--from-redis=" + source.address());
            assertThat(refused.exitCode()).isNotZero();
            assertThat(refused.err()).contains("filter", "MBbloom-- in an unknown layout");
        }
    }

    @Test
    void everyDatabaseIsCopiedAndEmptiedLikeItsSource() throws IOException {
        RealRedis redis = redis(REDIS_7, "");
        call(redis.port(), "SELECT 1", "SET kept 1", "SELECT 2", "SET deleted 1");
        load("--from-redis=" + redis.address()).assertSucceeded();
        assertThat(call(node.port(), "SELECT 2", "GET deleted")).isEqualTo("1");
        call(redis.port(), "SELECT 2", "DEL deleted");

        load("--from-redis=" + redis.address(), "--final").assertSucceeded();

        assertThat(call(node.port(), "SELECT 1", "GET kept")).isEqualTo("1");
        assertThat(call(node.port(), "SELECT 2", "DBSIZE")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_8, VALKEY})
    void expiringFieldsMoveWithoutInfoAndInALiveMove(String program) throws IOException {
        RealRedis redis = redis(program, "");
        call(
                redis.port(),
                "HSET plain f v",
                "HSET cart f v",
                "HEXPIRE cart 9999 FIELDS 1 f",
                "ACL SETUSER reader on >secret ~* +@read +function|list");

        String deadlines = "HPEXPIRETIME cart FIELDS 2 f g";

        load("--final", "--from-redis=redis://reader:secret@" + redis.address() + "/0")
                .assertSucceeded();
        assertThat(call(node.port(), deadlines)).isEqualTo(call(redis.port(), deadlines));

        call(node.port(), "FLUSHALL");
        loadLive(
                        redis,
                        () -> call(
                                redis.port(),
                                "HSETEX cart EX 5000 FIELDS 1 g 1",
                                "HINCRBYFLOAT cart g 1.5",
                                "HPERSIST cart FIELDS 1 f",
                                "MSETEX 1 plain v EX 5000"))
                .assertSucceeded();
        assertThat(call(node.port(), deadlines)).isEqualTo(call(redis.port(), deadlines));
        assertThat(call(node.port(), "MGET plain")).isEqualTo("[v]");
    }

    @ParameterizedTest
    @ValueSource(strings = {REDIS_8, VALKEY})
    void anAtomicSlotMigrationIsNamed(String program) throws IOException {
        int busPort = Tool.freePort();
        // The snapshot of the slots takes a minute, so the migration stays in progress.
        RealRedis from = redis(
                program,
                "--rdb-key-save-delay 60000000 --cluster-enabled yes --cluster-port "
                        + Tool.freePort());
        RealRedis to = redis(program, "--cluster-enabled yes --cluster-port " + busPort);
        call(
                from.port(),
                "CLUSTER ADDSLOTSRANGE 0 16000",
                "CLUSTER MEET 127.0.0.1 " + to.port() + " " + busPort);
        call(to.port(), "CLUSTER ADDSLOTSRANGE 16001 16383");
        for (RealRedis server : List.of(from, to)) {
            Await.until(
                    "the cluster forms",
                    Tool.TIMEOUT,
                    () -> call(server.port(), "CLUSTER INFO").contains("cluster_state:ok"));
        }
        call(from.port(), "SET b v", "SET {b}2 v");
        if (program.equals(VALKEY)) {
            call(
                    from.port(),
                    "CLUSTER MIGRATESLOTS SLOTSRANGE 0 8000 NODE "
                            + call(to.port(), "CLUSTER MYID"));
        } else {
            call(to.port(), "CLUSTER MIGRATION IMPORT 0 8000");
        }

        assertThat(load("--final", "--from-redis=" + from.address()).err())
                .contains("is migrating slots");
        assertThat(call(node.port(), "DBSIZE")).isEqualTo("0");
    }
}
