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

/**
 * The data directories and a backup of release 0.2.0 open without loss. {@code released/capture.sh} shows what was
 * written. n1 and n2 have log stores and n3 RocksDB; n1 was stopped before the last write, and the others were killed.
 */
@Tag("process")
@Tag("full")
class Format2DataTest {

    @Test
    void the_data_directories_have_every_key_and_user() throws IOException {
        try (RealCluster cluster = RealCluster.start(
                3, RealCluster.Options.NONE, Release.V0_2_0.installDataDirectories())) {
            for (RealServer node : cluster.nodes()) {
                assertThat(cluster.dir().resolve(node.name()).resolve("quarantine"))
                        .doesNotExist();
            }
            assertThat(cluster.nodes().get(0).logText())
                    .doesNotContain("may have lost its newest writes");
            try (RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
                assertThat(wire.call("GETDEL", "after-the-stop")).isEqualTo(ReleasedData.bulk("1"));
                ReleasedData.assertHasStrings(wire, ReleasedData.OTHER_STRINGS);
            }
            Tool.Result replicas = kv(cluster, "verify");
            assertThat(replicas.exitCode()).as(replicas.out()).isZero();
        }
    }

    @Test
    void the_backup_restores_every_key_and_user(@TempDir Path backup) throws IOException {
        Release.V0_2_0.unpack("backup.zip", backup);
        try (RealCluster cluster = RealCluster.embedded(1);
                RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            Tool.Result verified = kv(cluster, "backup", "verify", backup.toString());
            assertThat(verified.exitCode()).as(verified.err()).isZero();
            Tool.Result restored = kv(cluster, "backup", "restore", backup.toString(), "--users");
            assertThat(restored.exitCode()).as(restored.err()).isZero();
            ReleasedData.assertHasStrings(wire, ReleasedData.OTHER_STRINGS);
        }
    }

    private static Tool.Result kv(RealCluster cluster, String... words) {
        return Tool.kv(cluster.dir(), "127.0.0.1:" + cluster.coordinator().port(), "", words);
    }
}
