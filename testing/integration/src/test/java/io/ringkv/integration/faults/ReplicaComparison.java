package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.StoreFiles;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.model.record.Row;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.Reply;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the stores of all nodes on disk, after all processes have been killed. Every node of these clusters is a
 * replica of every slot, so all must have the same rows, byte for byte. Tombstones are ignored, because one node may
 * have purged them just before another was killed.
 */
final class ReplicaComparison {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The row spaces that are equal on all replicas. A slot's watermarks are local to each replica. */
    private static final List<RowSpace> REPLICATED_SPACES =
            List.of(RowSpace.DATA, RowSpace.REQUEST);

    private record RowId(RowSpace space, int slot, String key) {}

    private ReplicaComparison() {}

    /** Lets the running nodes compare their replicas, with {@code kv verify}. */
    static void verify(RealCluster cluster) {
        RealServer coordinator = cluster.coordinator();
        String server = "--server=" + coordinator.host() + ":" + coordinator.port();
        Tool.Result verified = Tool.run(cluster.dir(), "", Tool.KV, "verify", server);
        assertThat(verified.exitCode()).as(verified.toString()).isZero();
    }

    /** Kills all processes and compares the stores. Returns the number of rows in each. */
    static int assertEqual(RealCluster cluster) throws IOException {
        for (RealServer node : cluster.nodes()) {
            awaitOthersInSync(cluster, node);
        }
        for (RealServer primary : cluster.nodes()) {
            if (primary.counter("slots-primary") > 0) {
                awaitReplicas(cluster, primary);
            }
        }
        cluster.killAll();
        RealServer first = cluster.nodes().get(0);
        Map<RowId, ByteBuffer> expected = rows(cluster, first);
        assertThat(expected).as("rows of %s", first.name()).isNotEmpty();
        for (RealServer other : cluster.others(first)) {
            assertSame(first.name(), expected, other.name(), rows(cluster, other));
        }
        return expected.size();
    }

    /** A cluster is healthy while a replica catches up, and one that was out of space is retried only after a backoff. */
    private static void awaitOthersInSync(RealCluster cluster, RealServer node) {
        Await.until(node.name() + " is safe to stop", TIMEOUT, () -> {
            try (Wire wire = cluster.coordinator().wire()) {
                return "yes".equals(wire.call("SAFE_TO_STOP " + node.name()).field("safe"));
            }
        });
    }

    /** Writes one record at level all. A replica that has this record also has everything that was sent before it. */
    private static void awaitReplicas(RealCluster cluster, RealServer primary) throws IOException {
        String key = keyOf(cluster, primary);
        // A replica may still be catching up.
        try (Wire wire = primary.wire(TIMEOUT)) {
            Reply written = wire.call("PUT --level=all --timeout=25s " + key + " last");
            assertThat(written.isOk()).as("%s", written).isTrue();
        }
    }

    /** Returns a key with its options. Pipelines may have colocated database 0 on another node. */
    private static String keyOf(RealCluster cluster, RealServer primary) throws IOException {
        List<String> candidates = Stream.concat(
                        IntStream.range(0, 100).mapToObj(i -> "own:" + i),
                        IntStream.range(1, Slots.DATABASES).mapToObj(db -> "--db=" + db + " own"))
                .toList();
        for (String key : candidates) {
            if (cluster.primaryOf(key).equals(primary)) {
                return key;
            }
        }
        return cluster.keysOf(primary, 1).get(0);
    }

    private static Map<RowId, ByteBuffer> rows(RealCluster cluster, RealServer node)
            throws IOException {
        StoreKind kind =
                Objects.requireNonNull(DataDirectory.kindIn(new StoreFiles(cluster, node).data()));
        Path copy = Files.createTempDirectory("ringkv-copy");
        Path store = copy.resolve("store");
        // Work on a copy: opening a store modifies it, and leaves RocksDB's native library next to
        // it, in use.
        Tool.runOrFail(
                copy,
                "cp",
                "-r",
                new StoreFiles(cluster, node).store().toString(),
                store.toString());
        Map<RowId, ByteBuffer> rows = new HashMap<>();
        try (KeyValueStore open = kind.open(store)) {
            for (RowSpace space : REPLICATED_SPACES) {
                try (RowCursor cursor = open.scanAll(space)) {
                    while (cursor.next()) {
                        String key = new String(cursor.key(), StandardCharsets.ISO_8859_1);
                        if (space != RowSpace.DATA || !Row.of(cursor.row()).isTombstone()) {
                            rows.put(
                                    new RowId(space, cursor.slot(), key),
                                    ByteBuffer.wrap(cursor.row()));
                        }
                    }
                }
            }
        }
        Tool.delete(copy);
        return rows;
    }

    private static void assertSame(
            String one,
            Map<RowId, ByteBuffer> expected,
            String other,
            Map<RowId, ByteBuffer> actual) {
        assertThat(actual.keySet())
                .as("rows of %s, and of %s", other, one)
                .isEqualTo(expected.keySet());
        expected.forEach((rowId, row) -> assertThat(actual.get(rowId))
                .as("%s on %s and %s", rowId, one, other)
                .isEqualTo(row));
    }
}
