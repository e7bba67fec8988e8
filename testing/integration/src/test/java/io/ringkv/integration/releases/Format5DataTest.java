package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The data directories and the backups of release 0.5.0 open without loss. One cluster is like that of {@link
 * Format4DataTest}. The other has three servers with both roles, which were killed during a move and during transactions
 * that each increment two counters.
 */
@Tag("process")
class Format5DataTest {
    private static final int KEYS = ReleasedData.OTHER_STRINGS + ReleasedData.SMALL_COLLECTIONS + 2;

    /** The metadata log of the servers has their addresses. */
    private static final String HOST = "127.0.5.1";

    @TempDir
    private Path dir;

    @Test
    void the_data_directories_have_every_key_index_user_and_setting() throws IOException {
        RealCluster.Options twoShards =
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=2"));
        try (RealCluster cluster =
                        RealCluster.start(3, twoShards, Release.V0_5_0.installDataDirectories());
                RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            for (RealServer node : cluster.nodes()) {
                assertThat(node.logText()).doesNotContain("quarantine");
            }
            assertThat(wire.call("GETDEL", "after-the-stop")).isEqualTo(ReleasedData.bulk("1"));
            assertThat(wire.call("CONFIG", "GET", "slowlog-max-len"))
                    .endsWith(ReleasedData.bulk("77"));
            ReleasedData.assertHasTickets(wire, cluster.dir());
            assertHasEverything(wire, KEYS + 2);
            cluster.restore();
            kv(cluster, "verify");
        }
    }

    @Test
    void the_incremental_backup_restores_every_key_index_and_user() throws IOException {
        Release.V0_5_0.unpack("backup.zip", dir);
        Path incremental;
        try (Stream<Path> folders = Files.list(dir)) {
            incremental = folders.max(Path::compareTo).orElseThrow();
        }
        // The backup stores its sparse string whole, which exceeds the limit of a small heap.
        RealCluster.Options defaultLimits =
                new RealCluster.Options(Map.of("KV_MAX_VALUE_BYTES", ""), List.of(), List.of());
        try (RealCluster cluster = RealCluster.embedded(1, defaultLimits, "n1");
                RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            kv(cluster, "backup", "verify", incremental.toString());
            kv(cluster, "backup", "restore", incremental.toString(), "--users");

            assertHasEverything(wire, KEYS);
        }
    }

    private static void kv(RealCluster cluster, String... words) {
        Tool.kv(cluster.dir(), cluster.coordinator().address(), "", words).assertSucceeded();
    }

    private static void assertHasEverything(RespWire wire, int otherKeys) throws IOException {
        ReleasedData.assertHasIndexesAndPagedDocuments(wire);
        ReleasedData.assertHasValuesOfRedis8(wire);
        ReleasedData.assertHasCollections(wire);
        ReleasedData.assertHasStrings(wire, otherKeys);
    }

    @Test
    void the_killed_servers_have_a_consistency_group_a_move_and_an_undecided_transaction()
            throws IOException {
        Release.V0_5_0.unpack("servers.zip.gz", dir);
        View view;
        try (DataDirectory node = DataDirectory.open(
                dir.resolve("s2/node"), new OpenOptions(null, null, false, null))) {
            view = ViewCodec.decode(node.savedView().orElseThrow().bytes());
        }
        assertThat(view.group().exists()).isTrue();
        assertThat(view.assignedSlots())
                .anyMatch(each -> !each.assignment().next().isEmpty());
        int slot = Slots.of("debits".getBytes(StandardCharsets.UTF_8));
        String primary = Objects.requireNonNull(view.assignment(slot)).primary();
        Path node = dir.resolve(primary.equals("n4") ? primary : primary + "/node");
        try (KeyValueStore store = StoreKind.LOG.open(node.resolve("store"))) {
            assertThat(Row.of(Objects.requireNonNull(
                                    store.get(RowSpace.DATA, slot, PageKeys.intent(slot))))
                            .isPage())
                    .isTrue();
        }
    }

    @Test
    void the_killed_servers_decide_that_transaction_and_finish_the_move() throws IOException {
        Release.V0_5_0.unpack("servers.zip.gz", dir);
        List<RealServer> servers = new ArrayList<>();
        String peers = "--peers=s1=%1$s:8801,s2=%1$s:8802,s3=%1$s:8803".formatted(HOST);
        for (int i = 1; i <= 3; i++) {
            servers.add(server("s" + i, 8800 + i, "server", peers));
        }
        servers.add(server(
                "n4",
                8804,
                "node",
                "--host=" + HOST,
                "--port=8804",
                "--coordinator=" + HOST + ":8801"));
        try {
            servers.forEach(RealServer::start);
            Await.until(
                    "each coordinator requires the secret",
                    Tool.TIMEOUT,
                    () -> servers.subList(0, 3).stream()
                            .allMatch(each ->
                                    each.logText().split("accepting requests").length == 3));
            Await.until("the move has finished", Tool.TIMEOUT, () -> {
                try (Wire wire = Wire.open(HOST, 8901, Tool.TIMEOUT)) {
                    return wire.call("REBALANCE --throttle=0 START").isOk()
                            && "HEALTHY".equals(wire.call("STATUS").field("health"))
                            && "0".equals(wire.call("REBALANCE STATUS").field("copies"));
                }
            });
            try (RespWire wire = new RespWire(HOST, 8804, Tool.TIMEOUT)) {
                String debits = ReleasedData.strings(wire.call("GET", "debits")).get(0);
                assertThat(Integer.parseInt(debits))
                        .isGreaterThanOrEqualTo(ReleasedData.lastAcknowledged(dir, "debit"));
                assertThat(wire.call("SELECT", "1")).isEqualTo("+OK\r\n");
                assertThat(wire.call("GET", "credits")).isEqualTo(ReleasedData.bulk(debits));
                for (int database = 2; database <= 15; database++) {
                    assertThat(wire.call("SELECT", "" + database)).isEqualTo("+OK\r\n");
                    assertThat(wire.call("DBSIZE")).isEqualTo(":20\r\n");
                }
            }
        } finally {
            RealServer.abort(servers);
        }
    }

    private RealServer server(String id, int port, String... words) {
        List<String> command = new ArrayList<>(List.of(Tool.KV));
        command.addAll(List.of(words));
        command.addAll(List.of("--id=" + id, "--data-dir=" + dir.resolve(id)));
        return new RealServer(id, HOST, port, dir, command).embedded(true);
    }
}
