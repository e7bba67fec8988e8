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

/**
 * The data directories and a backup of release 0.2.0 open without loss. {@code released/capture.sh} shows what was
 * written. n1 and n2 have log stores and n3 RocksDB; n1 was stopped before the last write, and the others were killed.
 */
@Tag("process")
class Format2DataTest {
    private static final int NUMBERED_KEYS = 300;
    private static final int OTHER_KEYS = 8;
    private static final String NIL = "$-1\r\n";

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
                assertThat(wire.call("GETDEL", "after-the-stop")).isEqualTo(bulk("1"));
                assertHasEverything(wire);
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
            Tool.Result restored =
                    kv(cluster, "backup", "restore", backup.toString(), "--users", "--timeout=60s");
            assertThat(restored.exitCode()).as(restored.err()).isZero();
            assertHasEverything(wire);
        }
    }

    private static Tool.Result kv(RealCluster cluster, String... words) {
        return Tool.kv(cluster.dir(), "127.0.0.1:" + cluster.coordinator().port(), "", words);
    }

    private static void assertHasEverything(RespWire wire) throws IOException {
        for (int database : List.of(15, 1, 0)) {
            wire.call("SELECT", "" + database);
            for (int i = 0; i < NUMBERED_KEYS; i++) {
                String value = "value-" + database + "-" + i + (i % 10 == 1 ? "-more" : "");
                assertThat(wire.call("GET", "key-" + i)).isEqualTo(i % 10 == 0 ? NIL : bulk(value));
            }
            int keys = NUMBERED_KEYS / 10 * 9 + (database == 0 ? OTHER_KEYS : 0);
            assertThat(wire.call("DBSIZE")).isEqualTo(":" + keys + "\r\n");
        }
        assertThat(wire.call("GET", "\0\u00ff\n \r")).isEqualTo(bulk("\1\0\u00ff\n\u00fe\r"));
        assertThat(wire.call("GET", "empty")).isEqualTo(bulk(""));
        assertThat(wire.call("GET", "large")).isEqualTo(bulk("\0".repeat(999_999) + "x"));
        assertThat(wire.call("INCR", "counter")).isEqualTo(":43\r\n");
        assertThat(wire.call("EXPIRETIME", "expires-in-2200")).isEqualTo(":7258118400\r\n");
        assertThat(wire.call("GET", "expired")).isEqualTo(NIL);
        assertThat(wire.call("MGET", "{cart}owner", "{cart}items", "scripted"))
                .isEqualTo("*3\r\n" + bulk("alice") + bulk("1") + bulk("by a script"));

        assertThat(wire.call("AUTH", "app", "wrong")).startsWith("-WRONGPASS");
        assertThat(wire.call("AUTH", "app", "secret")).isEqualTo("+OK\r\n");
        assertThat(wire.call("GET", "key-2")).isEqualTo(bulk("value-0-2"));
        assertThat(wire.call("GET", "counter")).startsWith("-NOPERM");
        assertThat(wire.call("DEL", "key-2")).startsWith("-NOPERM");
    }

    private static String bulk(String value) {
        return "$" + value.length() + "\r\n" + value + "\r\n";
    }
}
