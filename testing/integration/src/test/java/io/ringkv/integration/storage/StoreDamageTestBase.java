package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.StoreFiles;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Files of a node are damaged or lost while it is down. A store that cannot be trusted is quarantined and never
 * deleted, the other nodes bring the node in sync, and no acknowledged write is lost.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StoreDamageTestBase {
    private static final int KEYS = 300;

    final RealCluster cluster;
    private int round;

    StoreDamageTestBase(List<String> options) throws IOException {
        cluster = RealCluster.embedded(
                3, new RealCluster.Options(Map.of(), List.of(), options), "n1", "n2", "n3");
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
    }

    StoreFiles files(RealServer node) {
        return new StoreFiles(cluster, node);
    }

    /** Writes a new value for every key, to all replicas. */
    void write() throws IOException {
        round++;
        try (Wire wire = cluster.nodes().get(0).wire()) {
            for (int i = 0; i < KEYS; i++) {
                String put = "PUT --level=all key:" + i + " round-" + round + "-" + i;
                Reply reply = wire.call(put);
                assertThat(reply.isOk()).as("%s: %s", put, reply).isTrue();
            }
        }
    }

    void assertAllKeysPresent() throws IOException {
        for (RealServer each : cluster.nodes()) {
            try (Wire wire = each.wire()) {
                for (int i = 0; i < KEYS; i++) {
                    assertThat(wire.call("GET key:" + i).block())
                            .as("key:%d through %s", i, each.name())
                            .asString()
                            .isEqualTo("round-" + round + "-" + i);
                }
            }
        }
    }

    /** The node takes its primary roles back once it is healthy, and level all needs every replica in those new terms. */
    void restart(RealServer node) {
        node.start();
        cluster.awaitHealthy();
        cluster.restore();
        cluster.awaitHealthy();
    }

    /** Returns the data id that the node reports to other servers. */
    private static String advertisedDataId(RealServer node) throws IOException {
        try (Wire wire = node.wire()) {
            return String.valueOf(wire.helloAs("coordinator").field("data-id"));
        }
    }

    interface Damage {
        void applyTo(StoreFiles files) throws IOException;
    }

    void assertQuarantined(RealServer node, String reason, Damage damage) throws IOException {
        write();
        int before = files(node).quarantined().size();
        node.kill9();
        damage.applyTo(files(node));
        restart(node);
        assertThat(files(node).quarantined()).hasSize(before + 1);
        assertThat(node.logText()).contains(reason, "starts empty and copies its data");
        assertThat(advertisedDataId(node))
                .as("the node advertises the data id of its new, empty store")
                .isEqualTo(files(node).dataId());
        assertAllKeysPresent();
        write();
    }

    @Test
    void aFlippedBitInTheLogQuarantinesTheStore() throws IOException {
        assertQuarantined(cluster.nodes().get(0), "orrupt", StoreFiles::flipABitInTheLog);
    }

    @Test
    void aDeletedLogQuarantinesTheStore() throws IOException {
        RealServer node = cluster.nodes().get(1);
        write();
        Await.until(
                "synced",
                Duration.ofSeconds(10),
                () -> Files.size(files(node).store().resolve("SYNCED")) > 0);
        assertQuarantined(
                node,
                "lost the end of its log",
                files -> Files.delete(files.largest(StoreFiles.LOG)));
    }

    @Test
    void aTornTailOfTheLogIsTruncatedAndTheStoreIsKept() throws IOException {
        RealServer node = cluster.nodes().get(0);
        write();
        int before = files(node).quarantined().size();
        node.kill9();
        Path log = files(node).largest(StoreFiles.LOG);
        byte[] bytes = Files.readAllBytes(log);
        byte[] longer = java.util.Arrays.copyOf(bytes, bytes.length + 200);
        System.arraycopy(bytes, 0, longer, bytes.length, 150);
        Files.write(log, longer);
        restart(node);
        assertThat(files(node).quarantined()).hasSize(before);
        assertAllKeysPresent();
    }
}
