package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The data directories and the backups of release 0.4.0 open without loss. The nodes are those of {@link Format3DataTest},
 * but n2 and n3 were killed while transactions issued tickets: each increments a counter, and adds to a sorted set.
 */
@Tag("process")
class Format4DataTest {
    private static final int KEYS = ReleasedData.OTHER_STRINGS + ReleasedData.SMALL_COLLECTIONS;

    /** The key of the transaction log's row for the first batch of an undecided commit group. */
    private static final byte[] FIRST_BATCH_OF_GROUP = PageKeys.decision(0x8000);

    @Test
    void the_killed_nodes_have_deltas_and_acknowledged_tickets_in_an_undecided_commit_group(
            @TempDir Path dir) throws IOException {
        Release.V0_4_0.unpack("data.zip.gz", dir);
        byte[] counter = "issued".getBytes(StandardCharsets.UTF_8);
        // The shards of the killed nodes to which database 0 was colocated.
        for (String shard : List.of("n2", "n3/shards/1")) {
            Path data = dir.resolve(shard);
            try (KeyValueStore store = Objects.requireNonNull(DataDirectory.kindIn(data))
                    .open(data.resolve("store"))) {
                assertThat(row(store, Slots.TRANSACTION_LOG, FIRST_BATCH_OF_GROUP)
                                .isPage())
                        .isTrue();
                byte[] applied = row(store, Slots.of(counter), counter).value();
                assertThat(Integer.parseInt(new String(applied, StandardCharsets.UTF_8)))
                        .isLessThan(ReleasedData.lastAcknowledged(dir, "ticket"));
                assertThat(deltaRows(store)).isGreaterThan(1);
            }
        }
    }

    private static Row row(KeyValueStore store, int slot, byte[] key) {
        return Row.of(Objects.requireNonNull(store.get(RowSpace.DATA, slot, key)));
    }

    /** An empty delta log has one row. */
    private static int deltaRows(KeyValueStore store) {
        int count = 0;
        try (RowCursor rows = store.scanAll(RowSpace.DELTA)) {
            while (rows.next()) {
                count++;
            }
        }
        return count;
    }

    @Test
    void the_data_directories_have_every_key_transaction_function_user_and_setting()
            throws IOException {
        RealCluster.Options twoShards =
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=2"));
        try (RealCluster cluster =
                RealCluster.start(3, twoShards, Release.V0_4_0.installDataDirectories())) {
            for (RealServer node : cluster.nodes()) {
                assertThat(node.logText()).doesNotContain("quarantine");
            }
            assertThat(cluster.nodes().get(0).logText())
                    .doesNotContain("may have lost its newest writes");
            try (RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
                assertThat(wire.call("GETDEL", "after-the-stop")).isEqualTo(ReleasedData.bulk("1"));
                assertThat(wire.call("CONFIG", "GET", "slowlog-max-len"))
                        .endsWith(ReleasedData.bulk("77"));
                ReleasedData.assertHasTickets(wire, cluster.dir());
                assertHasEverything(wire, KEYS + 2);
            }
            cluster.restore();
            kv(cluster, "verify");
        }
    }

    @Test
    void the_incremental_backup_and_a_dump_restore_every_key_function_and_user(
            @TempDir Path backups) throws IOException {
        Release.V0_4_0.unpack("backup.zip", backups);
        Path incremental;
        try (Stream<Path> folders = Files.list(backups)) {
            incremental = folders.max(Path::compareTo).orElseThrow();
        }
        assertThat(incremental.resolve("manifest.json")).content().contains("\"parent\"");
        // The backup stores its sparse string whole, which exceeds the limit of a small heap.
        RealCluster.Options defaultLimits =
                new RealCluster.Options(Map.of("KV_MAX_VALUE_BYTES", ""), List.of(), List.of());
        try (RealCluster cluster = RealCluster.embedded(1, defaultLimits, "n1");
                RespWire wire = new RespWire(cluster.nodes().get(0).port());
                InputStream dump = Release.V0_4_0.open("dump.bin")) {
            kv(cluster, "backup", "verify", incremental.toString());
            kv(cluster, "backup", "restore", incremental.toString(), "--users");

            String payload = new String(dump.readAllBytes(), StandardCharsets.ISO_8859_1);
            assertThat(wire.call("RESTORE", "dumped", "0", payload)).isEqualTo("+OK\r\n");
            ReleasedData.assertHasHalfSurrogatePairs(wire, "dumped");
            assertHasEverything(wire, KEYS + 1);
        }
    }

    private static void kv(RealCluster cluster, String... words) {
        Tool.kv(cluster.dir(), cluster.coordinator().address(), "", words).assertSucceeded();
    }

    private static void assertHasEverything(RespWire wire, int otherKeys) throws IOException {
        ReleasedData.assertHasValuesOfRedis8(wire);
        assertThat(wire.call("SELECT", "3")).isEqualTo("+OK\r\n");
        ReleasedData.assertHasHalfSurrogatePairs(wire, "cut");
        assertThat(wire.call("JSON.GET", "emptied")).isEqualTo(ReleasedData.bulk("{}"));
        ReleasedData.assertHasCollections(wire);
        ReleasedData.assertHasStrings(wire, otherKeys);
    }
}
