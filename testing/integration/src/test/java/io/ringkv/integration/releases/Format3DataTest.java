package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The data directories and a backup of release 0.3.0 open without loss. n1 has two shards with log stores, n2 one, and n3
 * two with RocksDB; n1 was stopped before the last write, and the others were killed.
 */
@Tag("process")
@Tag("full")
class Format3DataTest {
    @Test
    void the_data_directories_have_every_key_function_and_user() throws IOException {
        RealCluster.Options twoShards =
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=2"));
        try (RealCluster cluster =
                RealCluster.start(3, twoShards, Release.V0_3_0.installDataDirectories())) {
            for (RealServer node : cluster.nodes()) {
                assertThat(node.logText()).doesNotContain("quarantine");
            }
            assertThat(cluster.nodes().get(0).logText())
                    .doesNotContain("may have lost its newest writes");
            try (RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
                assertThat(wire.call("GETDEL", "after-the-stop")).isEqualTo(ReleasedData.bulk("1"));
                assertHasEverything(wire);
            }
            cluster.restore();
            kv(cluster, "verify");
        }
    }

    @Test
    void the_backup_restores_every_key_function_and_user(@TempDir Path backup) throws IOException {
        Release.V0_3_0.unpack("backup.zip", backup);
        try (RealCluster cluster = RealCluster.embedded(1);
                RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            kv(cluster, "backup", "verify", backup.toString());
            kv(cluster, "backup", "restore", backup.toString(), "--users");
            assertHasEverything(wire);
        }
    }

    private static void kv(RealCluster cluster, String... words) {
        Tool.kv(cluster.dir(), cluster.coordinator().address(), "", words).assertSucceeded();
    }

    private static void assertHasEverything(RespWire wire) throws IOException {
        ReleasedData.assertHasCollections(wire);
        ReleasedData.assertHasStrings(
                wire, ReleasedData.OTHER_STRINGS + ReleasedData.SMALL_COLLECTIONS);
    }
}
