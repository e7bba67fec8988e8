package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.model.cluster.DataKind;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Takes every {@link DataKind} from one cluster to another, on each route. No Redis with the search module is available. */
@Tag("process")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InventoryTest {
    /** A file or a replica of Redis has neither settings nor users. */
    private static final Set<DataKind> IN_REDIS_FORMATS =
            EnumSet.complementOf(EnumSet.of(DataKind.SETTINGS, DataKind.USERS));

    private final RealCluster source = RealCluster.embedded(1);
    private final RealCluster target = RealCluster.embedded(1);
    private final Path dir = source.dir();

    InventoryTest() throws IOException {}

    /** A tilde is a space within a word. */
    private static List<String> commandsThatCreate(DataKind kind) {
        return switch (kind) {
            case LIBRARIES ->
                List.of(
                        "FUNCTION LOAD #!lua~name=lib\nredis.register_function('one',function()~return~1~end)");
            case INDEXES ->
                List.of(
                        "FT.CREATE docs PREFIX 2 doc: d: LANGUAGE german SCORE 0.5 NOHL STOPWORDS 2 der die SCHEMA"
                                + " t AS title TEXT WEIGHT 2.5 SORTABLE NOSTEM g TAG SEPARATOR ; CASESENSITIVE n NUMERIC p GEO"
                                + " v VECTOR HNSW 10 TYPE FLOAT32 DIM 2 DISTANCE_METRIC COSINE M 8 EF_RUNTIME 33",
                        "FT.CREATE other ON JSON PREFIX 1 other: SCHEMA $.g AS g TAG INDEXMISSING"
                                + " $.v AS v VECTOR FLAT 6 TYPE FLOAT64 DIM 3 DISTANCE_METRIC L2",
                        "FT.ALIASADD current docs");
            case KEYS ->
                List.of(
                        "HSET doc:1 t hello",
                        "XADD queue 1-1 f v",
                        "XADD queue 2-1 f v",
                        "XADD queue 3-1 f v",
                        "XGROUP CREATE queue g 0",
                        "XREADGROUP GROUP g c STREAMS queue >",
                        "XDEL queue 2-1",
                        "SELECT 3",
                        "SET far away");
            case SETTINGS ->
                List.of(
                        "CONFIG SET rdb-target redis-8.2 maxmemory-policy allkeys-lfu maxmemory 1gb");
            case USERS -> List.of("ACL SETUSER reader on >secret allkeys +get");
        };
    }

    private static List<String> commandsThatShow(DataKind kind) {
        return switch (kind) {
            case LIBRARIES -> List.of("FUNCTION LIST WITHCODE");
            case INDEXES -> List.of("FT._LIST", "FT.INFO docs", "FT.INFO other", "FT.INFO current");
            case KEYS ->
                List.of(
                        "HGETALL doc:1",
                        "XRANGE queue - +",
                        "XPENDING queue g",
                        "SELECT 3",
                        "GET far");
            case SETTINGS -> List.of("CONFIG GET rdb-target maxmemory-policy maxmemory");
            case USERS -> List.of("ACL GETUSER reader");
        };
    }

    private static int port(RealCluster cluster) {
        return cluster.nodes().get(0).port();
    }

    private static String address(RealCluster cluster) {
        return "127.0.0.1:" + port(cluster);
    }

    private static List<String> call(RealCluster cluster, List<String> commands)
            throws IOException {
        List<String> replies = new ArrayList<>();
        try (RespWire wire = new RespWire(port(cluster), Tool.TIMEOUT)) {
            for (String command : commands) {
                String reply = wire.call(Stream.of(command.split(" ", -1))
                        .map(word -> word.replace('~', ' '))
                        .toList());
                // The figures of an index change while it is built.
                replies.add(reply.replaceFirst("(?s)num_docs.*cursor_stats", ""));
            }
        }
        return replies;
    }

    private Tool.Result kv(RealCluster cluster, String... arguments) {
        return Tool.kv(dir, address(cluster), "", arguments);
    }

    @BeforeEach
    void fillSourceAndEmptyTarget() throws IOException {
        for (RealCluster cluster : List.of(source, target)) {
            call(cluster, List.of("FLUSHALL", "FUNCTION FLUSH", "ACL DELUSER reader"));
            for (String setting : List.of("rdb-target", "maxmemory-policy", "maxmemory")) {
                kv(cluster, "config", "reset", setting).assertSucceeded();
            }
        }
        for (DataKind kind : DataKind.values()) {
            assertThat(call(source, commandsThatCreate(kind)))
                    .noneMatch(reply -> reply.startsWith("-"));
        }
    }

    @AfterAll
    void stop() throws IOException {
        source.close();
        target.close();
    }

    private void assertArrived(Set<DataKind> kinds) throws IOException {
        for (DataKind kind : DataKind.values()) {
            List<String> arrived = call(target, commandsThatShow(kind));
            List<String> sent = call(source, commandsThatShow(kind));
            if (kinds.contains(kind)) {
                assertThat(arrived).as("%s", kind).isEqualTo(sent);
            } else {
                assertThat(arrived).as("%s", kind).isNotEqualTo(sent);
            }
        }
    }

    private String backup() {
        return kv(source, "backup", "create", dir + "/backups")
                .assertSucceeded()
                .out()
                .strip();
    }

    private Tool.Result export(String file, String options) {
        return Tool.run(
                dir,
                "",
                "sh",
                "-c",
                Tool.KV + " --server=" + address(source) + " export " + options + " > " + file);
    }

    private Tool.Result load(String file) {
        return kv(target, "load", dir.resolve(file).toString());
    }

    @Test
    void through_a_backup() throws IOException {
        kv(target, "backup", "restore", backup(), "--users").assertSucceeded();

        assertArrived(EnumSet.allOf(DataKind.class));
    }

    @Test
    void a_restore_sets_no_limit_that_would_evict_its_keys() throws IOException {
        call(source, List.of("CONFIG SET maxmemory-policy noeviction maxmemory 1"));

        Tool.Result restore = kv(target, "backup", "restore", backup());

        assertThat(restore.exitCode()).isEqualTo(4);
        assertThat(restore.err()).contains("the setting maxmemory");
        assertArrived(IN_REDIS_FORMATS);
    }

    @Test
    void a_restore_of_a_prefix_brings_back_its_indexes() throws IOException {
        kv(target, "backup", "restore", backup(), "--prefix=doc:").assertSucceeded();

        assertThat(call(target, List.of("FT._LIST")).get(0))
                .contains("docs")
                .doesNotContain("other");
        assertThat(call(target, List.of("FT.SEARCH current hello")).get(0)).contains("doc:1");
    }

    @Test
    void through_an_exported_snapshot_which_may_be_loaded_again() throws IOException {
        export("all.rdb", "--format=rdb").assertSucceeded();
        load("all.rdb").assertSucceeded();
        load("all.rdb").assertSucceeded();

        assertArrived(IN_REDIS_FORMATS);
    }

    @Test
    void a_load_fails_on_another_index_of_the_same_name() throws IOException {
        export("all.rdb", "--format=rdb").assertSucceeded();
        call(target, List.of("FT.CREATE docs SCHEMA x TAG"));

        Tool.Result load = load("all.rdb");

        assertThat(load.exitCode()).isEqualTo(4);
        assertThat(load.err()).contains("the search index docs");
        assertArrived(EnumSet.of(DataKind.LIBRARIES, DataKind.KEYS));
    }

    @Test
    void through_the_snapshot_of_sync_and_save() throws IOException {
        Tool.runOrFail(dir, "redis-cli", "-p", "" + port(source), "--rdb", "sync.rdb");
        load("sync.rdb").assertSucceeded();

        assertArrived(IN_REDIS_FORMATS);
    }

    @Test
    void through_exported_commands() throws IOException {
        call(source, List.of("SELECT 3", "DEL far"));
        export("all.resp", "--format=resp").assertSucceeded();
        load("all.resp").assertSucceeded();

        assertArrived(IN_REDIS_FORMATS);
    }

    @Test
    void an_export_fails_on_what_its_format_cannot_hold() throws IOException {
        call(source, List.of("SELECT 3", "DEL far"));

        for (String options : List.of("--format=jsonl", "--format=rdb --target=valkey-9.0")) {
            Tool.Result export = export("some", options);
            assertThat(export.exitCode()).isEqualTo(4);
            assertThat(export.err()).contains("the search index docs");
        }
        assertThat(export("some.jsonl", "--partial").assertSucceeded().err())
                .contains("the function library lib", "the search index other");
        assertThat(Files.readString(dir.resolve("some.jsonl"))).contains("doc:1");
    }

    @Test
    void the_definitions_go_with_database_0() throws IOException {
        export("0.resp", "--format=resp --database=0").assertSucceeded();
        load("0.resp").assertSucceeded();

        assertArrived(EnumSet.of(DataKind.LIBRARIES, DataKind.INDEXES));
    }

    @Test
    void an_export_fails_if_its_user_cannot_see_all_databases() throws IOException {
        call(source, List.of("ACL SETUSER reader +@read"));
        String login = "--user=reader --password-file="
                + Files.writeString(dir.resolve("password"), "secret");

        Tool.Result export = export("some", login + " --partial");

        assertThat(export.exitCode()).isEqualTo(4);
        assertThat(export.err()).contains("+select", "--database");
    }

    @Test
    void an_export_has_a_key_that_keeps_being_renamed() throws IOException {
        call(
                source,
                List.of("SET a:job v", "EVAL for~i=1,8000~do~redis.call('SET','key'..i,i)~end 0"));
        AtomicBoolean isDone = new AtomicBoolean();
        FutureTask<Boolean> renames = new FutureTask<>(() -> {
            while (!isDone.get()) {
                call(source, List.of("RENAME a:job z:job", "RENAME z:job a:job"));
            }
            return true;
        });
        new Thread(renames).start();

        try {
            for (int i = 0; i < 6; i++) {
                assertThat(kv(source, "export", "--database=0")
                                .assertSucceeded()
                                .out())
                        .containsOnlyOnce(":job");
            }
        } finally {
            isDone.set(true);
        }
        assertThat(renames).succeedsWithin(Tool.TIMEOUT);
    }

    @Test
    void through_a_copy_in_passes() throws IOException {
        for (int i = 0; i < 2; i++) {
            kv(target, "load", "--from-redis=" + address(source), "--final").assertSucceeded();
        }

        assertArrived(IN_REDIS_FORMATS);
    }

    @Test
    void through_a_live_move() throws IOException {
        export("all.rdb", "--format=rdb").assertSucceeded();

        try (SnapshotPrimary redis =
                new SnapshotPrimary(Files.readAllBytes(dir.resolve("all.rdb")), port(source))) {
            Tool.Result move =
                    kv(target, "load", "--from-redis=" + redis.address(), "--live", "--final");
            assertThat(move.assertSucceeded().out()).contains("result=equal");
        }

        assertArrived(IN_REDIS_FORMATS);
    }
}
