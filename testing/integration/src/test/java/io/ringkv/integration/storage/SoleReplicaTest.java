package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.StoreFiles;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The only replica of some slots is damaged. The store is not quarantined, and an operator decides what to do. */
@Tag("process")
@Tag("full")
class SoleReplicaTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private static RealCluster start(String... options) throws IOException {
        return RealCluster.embedded(
                1, new RealCluster.Options(Map.of(), List.of(), List.of(options)), "n1");
    }

    @Test
    void aDamagedOnlyReplicaIsReportedAndNotQuarantined() throws IOException {
        try (RealCluster single = start("--store=rocksdb")) {
            RealServer node = single.nodes().get(0);
            try (Wire wire = node.wire()) {
                for (int i = 0; i < 50; i++) {
                    assertThat(wire.call("PUT only:" + i + " here").isOk()).isTrue();
                }
            }
            node.kill9();
            StoreFiles files = new StoreFiles(single, node);
            Path log = files.largest(StoreFiles.LOG);
            byte[] intact = Files.readAllBytes(log);
            StoreFiles.flipABitInTheMiddle(log);
            node.start();
            node.awaitExit(TIMEOUT);
            assertThat(node.process().exitValue()).isEqualTo(1);
            assertThat(node.logText().lines().filter(line -> line.startsWith("kv node: ")))
                    .singleElement()
                    .asString()
                    .contains(
                            "corrupt",
                            files.store().toString(),
                            "slots 0-16398",
                            "only copy",
                            "ldb repair");
            assertThat(log).exists();
            Files.write(log, intact);
            node.start();
            single.awaitHealthy();
            try (Wire wire = node.wire()) {
                assertThat(wire.call("GET only:49").block()).asString().isEqualTo("here");
            }
        }
    }

    /** Follows the advice in the error message. */
    @Test
    void theRestOfAnOnlyReplicaIsServedOnceItsSyncedFileIsRemoved() throws IOException {
        try (RealCluster single = start()) {
            RealServer node = single.nodes().get(0);
            try (Wire wire = node.wire()) {
                for (int i = 0; i < 50; i++) {
                    assertThat(wire.call("PUT only:" + i + " here").isOk()).isTrue();
                }
            }
            Await.until("synced", TIMEOUT, () -> node.stat("fsync-p50-us") > 0);
            StoreFiles files = new StoreFiles(single, node);
            assertThat(node.stop(TIMEOUT)).isZero();
            Path log = files.largest(StoreFiles.LOG);
            byte[] bytes = Files.readAllBytes(log);
            int lastKey = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("only:49");
            Files.write(log, Arrays.copyOf(bytes, lastKey));
            node.start();
            node.awaitExit(TIMEOUT);
            assertThat(node.logText())
                    .contains("lost the end of its log", "remove its file SYNCED");
            Files.delete(files.store().resolve("SYNCED"));
            node.start();
            single.awaitHealthy();
            try (Wire wire = node.wire()) {
                assertThat(wire.call("GET only:0").block()).asString().isEqualTo("here");
                assertThat(wire.call("GET only:49").block()).isNull();
            }
            assertThat(single.status().items().toString()).contains("may be lost");
        }
    }
}
