package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.SimulatedMachines;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Disks that fill up, fail under a running node, or are read-only. */
@Tag("process")
@Tag("machine")
@Tag("full")
class DiskFaultTest {
    private static final int KEYS = 400;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private SimulatedMachines machines;
    private RealCluster cluster;

    private void start(String... embedded) throws IOException {
        machines = new SimulatedMachines(embedded);
        cluster = RealCluster.start(
                3,
                new RealCluster.Options(Map.of(), List.of(), List.of("--durability=fsync")),
                machines);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    /** Primary handoffs yield to client load. */
    private void awaitPrimariesBack(RealServer node) {
        assertThat(Await.holdsWithin(
                        Duration.ofMinutes(4), () -> node.stat("slots-primary") > 4_000))
                .as(() -> "the node has regained its primary roles: " + cluster.logTails())
                .isTrue();
    }

    private void assertAllRun() {
        assertThat(cluster.all()).allMatch(RealServer::isRunning);
    }

    @Test
    void oneFullDiskLosesNoWriteAndItsPrimariesMoveAwayAndBack() throws IOException {
        start("coordinator", "n2", "n3");
        RealServer full = cluster.nodes().get(0);
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(300);
            machines.diskOf(full).fillNearly();
            Await.until(
                    "the node is the primary of no slot",
                    TIMEOUT,
                    () -> full.stat("slots-primary") == 0);
            assertThat(full.logText()).contains("puts are refused, deletes are still accepted");
            assertThat(cluster.status().items().toString()).contains("its store is full");
            writers.awaitMore(500);
            assertAllRun();
            machines.diskOf(full).freeSpace();
            awaitPrimariesBack(full);
            cluster.awaitHealthy();
            writers.awaitMore(300);
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
        assertAllRun();
    }

    @Test
    void aReplicaWithAnExhaustedDiskKeepsRunningAndCatchesUpWhenThereIsSpace() throws IOException {
        start("coordinator", "n3");
        RealServer full = cluster.nodes().get(0);
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(300);
            machines.diskOf(full).fillLeaving(12L << 20);
            Await.until(
                    "values are refused",
                    TIMEOUT,
                    () -> full.logText().contains("values from other primaries are refused"));
            writers.awaitMore(500);
            assertAllRun();
            machines.diskOf(full).freeSpace();
            awaitPrimariesBack(full);
            cluster.awaitHealthy();
            RealServer other = cluster.nodes().get(1);
            other.kill9();
            writers.awaitMore(200);
            writers.close();
            other.embedded(true).start();
            cluster.awaitHealthy();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    @Test
    void whenAllDisksAreFullOnlyPutsAreRefusedUntilThereIsSpace() throws IOException {
        start("coordinator");
        try (Wire wire = cluster.nodes().get(0).wire()) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(wire.call("PUT k:" + i + " v" + i).isOk()).isTrue();
            }
            cluster.nodes().forEach(each -> machines.diskOf(each).fillNearly());
            Await.until("every put is refused", TIMEOUT, () -> refusedEverywhere());
            Reply refused = wire.call("PUT k:0 more");
            assertThat(refused.errorCode()).isEqualTo("DISK_FULL");
            for (int i = 0; i < KEYS; i += 2) {
                assertThat(wire.call("DELETE k:" + i).isOk()).isTrue();
            }
            for (int i = 0; i < KEYS; i++) {
                Reply reply = wire.call("GET k:" + i);
                assertThat(reply.block() == null).as("%s", reply).isEqualTo(i % 2 == 0);
            }
            assertAllRun();
            // A node must be able to restart on a full disk.
            RealServer node = cluster.nodes().get(1);
            node.kill9();
            node.start();
            cluster.nodes().forEach(each -> machines.diskOf(each).freeSpace());
            Await.until(
                    "puts are accepted",
                    TIMEOUT,
                    () -> wire.call("PUT k:0 more").isOk());
            cluster.awaitHealthy();
            for (int i = 0; i < KEYS; i++) {
                assertThat(wire.call("PUT k:" + i + " again").isOk()).isTrue();
            }
        }
        assertAllRun();
    }

    /** A node whose disk fills first hands off its slots, so some nodes may be the primary of none. */
    private boolean refusedEverywhere() throws IOException {
        for (int i = 0; i < 60; i++) {
            try (Wire wire = cluster.primaryOf("own:" + i).wire()) {
                if (!"DISK_FULL".equals(wire.call("PUT own:" + i + " x").errorCode())) {
                    return false;
                }
            }
        }
        return true;
    }

    @Test
    void aNodeExitsAtOnceWhenItsDiskFailsAndNothingIsLost() throws IOException {
        start("coordinator", "n1", "n2");
        RealServer victim = cluster.nodes().get(2);
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(500);
            machines.diskOf(victim).cutPower();
            victim.awaitExit(TIMEOUT);
            assertThat(victim.process().exitValue()).isEqualTo(1);
            assertThat(victim.logText().lines().filter(line -> line.startsWith("kv node: ")))
                    .singleElement()
                    .asString()
                    .contains("cannot", "nput/output error");
            writers.awaitMore(300);
            machines.diskOf(victim).unmount();
            machines.restore(List.of(victim));
            cluster.awaitHealthy();
            writers.awaitMore(100);
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    @Test
    void aReadOnlyFileSystemIsReportedInOneLine() throws IOException {
        start("n2", "n3");
        RealServer node = cluster.nodes().get(0);
        for (RealServer server : List.of(node, cluster.coordinator())) {
            server.kill9();
            machines.diskOf(server).unmount();
            machines.diskOf(server).mountReadOnly();
            server.start();
            server.awaitExit(TIMEOUT);
            assertThat(server.process().exitValue()).isEqualTo(1);
            assertThat(server.logText().lines().filter(line -> line.startsWith("kv ")))
                    .singleElement()
                    .asString()
                    .contains("cannot", machines.diskOf(server).directory().toString())
                    .containsIgnoringCase("read-only");
            assertThat(server.logText()).doesNotContain("\tat ");
            machines.diskOf(server).unmount();
            machines.diskOf(server).mount();
            server.start();
        }
        cluster.awaitHealthy();
        assertThat(Files.exists(machines.diskOf(node).directory().resolve("quarantine")))
                .isFalse();
    }
}
