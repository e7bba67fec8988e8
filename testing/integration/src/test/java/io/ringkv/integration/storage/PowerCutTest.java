package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.LargeCommandWriter;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SimulatedMachines;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;
import io.ringkv.node.store.log.segment.DiskFiles;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.SegmentHeader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** One machine, or all at once, lose power while clients write. Data that was not synced is really lost. */
@Tag("process")
@Tag("machine")
class PowerCutTest {
    private static final int KEYS = 400;
    private static final String MAY_HAVE_LOST = "this store may have lost its newest writes";
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private SimulatedMachines power;

    private RealCluster intervalCluster(String... embedded) throws IOException {
        power = new SimulatedMachines(embedded);
        return RealCluster.start(
                3,
                new RealCluster.Options(Map.of(), List.of(), List.of("--durability=interval")),
                power);
    }

    @Test
    void byDefaultAStandaloneServerLosesNothingInAPowerCut() throws IOException {
        cutPowerOfStandaloneServer(false);
    }

    @Test
    @Tag("full")
    void nothingIsLostInARecycledSegment() throws IOException {
        cutPowerOfStandaloneServer(true);
    }

    private void cutPowerOfStandaloneServer(boolean inRecycledSegment) throws IOException {
        power = new SimulatedMachines();
        Path dir = Files.createTempDirectory("ringkv-power");
        power.prepare(dir, List.of("s1"));
        int port = Tool.freePort();
        List<String> command = new ArrayList<>(power.launcher("s1"));
        command.addAll(List.of(
                Tool.KV,
                "server",
                "--data-dir=s1",
                "--port=" + port,
                "--coordinator-port=" + Tool.freePort(),
                "--log-port=" + Tool.freePort()));
        List<RealServer> alone = List.of(new RealServer("s1", port, dir, command));
        try {
            alone.get(0).start();
            awaitServing(alone.get(0));
            if (inRecycledSegment) {
                overwriteUntilRecycled(port, dir.resolve("s1/node/store"));
            }
            try (Writers writers = new Writers(alone, 4, KEYS)) {
                writers.awaitMore(2_000);
                power.cut(alone);
                writers.close();
                power.restore(alone);
                awaitServing(alone.get(0));

                assertThat(writers.check()).isEqualTo(KEYS);
                assertThat(alone.get(0).logText()).doesNotContain(MAY_HAVE_LOST);
            }
        } finally {
            RealServer.abort(alone);
            power.close();
            Tool.delete(dir);
        }
    }

    private static void overwriteUntilRecycled(int port, Path store) throws IOException {
        String megabyte = "v".repeat(1 << 20);
        try (RespWire wire = new RespWire(port)) {
            for (int written = 0; !isWritingRecycledSegment(store); written++) {
                assertThat(written).as("megabytes without recycling").isLessThan(1_000);
                assertThat(wire.call("SET", "large", megabyte)).startsWith("+OK");
            }
        }
    }

    private static boolean isWritingRecycledSegment(Path store) throws IOException {
        LogFiles files = new DiskFiles(store);
        boolean isRecycled = false;
        for (String name : files.names()) {
            byte[] bytes = new byte[SegmentHeader.BYTES];
            try (LogFile file = files.open(name)) {
                file.read(ByteBuffer.wrap(bytes), 0);
            } catch (NoSuchFileException renamed) {
                return false;
            }
            SegmentHeader header = SegmentHeader.decode(bytes);
            if (SegmentHeader.isIntact(bytes) && header.kind() == SegmentHeader.LOG) {
                isRecycled = header.salt() != 0;
            }
        }
        return isRecycled;
    }

    private static void awaitServing(RealServer server) {
        Await.until("the server serves", TIMEOUT, () -> {
            try (Wire wire = server.wire()) {
                return !wire.call("GET serves").isError();
            }
        });
    }

    @Test
    void byDefaultAcknowledgedWritesSurvivePowerCutsOfOneAndOfAllMachines() throws IOException {
        power = new SimulatedMachines();
        try (RealCluster cluster = RealCluster.start(3, RealCluster.Options.NONE, power);
                Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(500);
            List<RealServer> one = cluster.nodes().subList(1, 2);
            power.cut(one);
            writers.awaitMore(200);
            power.restore(one);
            cluster.awaitHealthy();
            writers.awaitMore(200);
            LargeCommandWriter large = new LargeCommandWriter(cluster.nodes());
            try (large) {
                large.awaitMore();
                power.cut(cluster.all());
            }
            writers.close();
            cluster.all().forEach(server -> server.embedded(true));
            power.restore(cluster.all());
            cluster.awaitHealthy();
            assertThat(writers.check()).isEqualTo(KEYS);
            large.check(one.get(0));
            assertThat(one.get(0).logText()).doesNotContain("may have lost");
        }
    }

    @Test
    void withIntervalDurabilityOnePowerCutLosesNothingAndATotalOneIsReported() throws IOException {
        try (RealCluster cluster = intervalCluster()) {
            try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
                writers.awaitMore(500);
                // Two nodes are a majority, which would lose writes if they trusted their disks.
                for (RealServer each : cluster.nodes().subList(0, 2)) {
                    power.cut(List.of(each));
                    writers.awaitMore(100);
                    power.restore(List.of(each));
                    awaitLine(each, MAY_HAVE_LOST);
                    awaitLine(each, "in sync again");
                    cluster.awaitHealthy();
                }
                writers.awaitMore(200);
                writers.close();
                assertThat(writers.check()).isEqualTo(KEYS);
            }
            try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
                writers.awaitMore(500);
                power.cut(cluster.all());
            }
            power.restore(cluster.all());
            cluster.awaitHealthy();
            awaitLine(cluster.coordinator(), "the last writes before the power cut may be lost");
            theLossIsReportedUntilItIsAcknowledged(cluster);
            try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
                writers.awaitMore(500);
                writers.close();
                assertThat(writers.check()).isEqualTo(KEYS);
            }
        }
    }

    /** A file system that shuts down on an error drops unwritten data, and leaves no record of that. */
    @Test
    @Tag("full")
    void aDiskThatIsRemountedWithoutARebootIsSuspect() throws IOException {
        try (RealCluster cluster = intervalCluster("coordinator", "n3");
                Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(500);
            RealServer killed = cluster.nodes().get(0);
            killed.kill9();
            killed.start();
            cluster.awaitHealthy();
            assertThat(killed.logText()).doesNotContain(MAY_HAVE_LOST);
            // Two nodes are a majority, which would lose writes if they trusted their disks.
            for (RealServer each : cluster.nodes().subList(0, 2)) {
                power.cut(List.of(each));
                writers.awaitMore(100);
                power.remountAndStart(List.of(each));
                awaitLine(each, MAY_HAVE_LOST);
                awaitLine(each, "in sync again");
                cluster.awaitHealthy();
            }
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    private static void theLossIsReportedUntilItIsAcknowledged(RealCluster cluster) {
        Function<String, Tool.Result> kv =
                command -> Tool.kv(cluster.dir(), cluster.coordinator().address(), "", command);
        assertThat(kv.apply("status").out()).contains("NOTE", "may be lost", "kv acknowledge-loss");
        assertThat(kv.apply("acknowledge-loss").exitCode()).isZero();
        assertThat(kv.apply("status").out()).doesNotContain("NOTE");
    }

    private static void awaitLine(RealServer server, String line) {
        Await.until(
                server.name() + " logs: " + line,
                TIMEOUT,
                () -> server.logText().contains(line));
    }
}
