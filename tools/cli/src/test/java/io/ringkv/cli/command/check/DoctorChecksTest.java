package io.ringkv.cli.command.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.ClusterClients;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Address;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The findings that {@code kv doctor} derives from the servers' replies. */
class DoctorChecksTest {
    private static final long NOW = 1_700_000_000_000L;

    private final ClusterClient cluster =
            ClusterClients.of(new Address("127.0.0.1", 1), Duration.ofSeconds(1));
    private final DoctorChecks checks = new DoctorChecks(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static ServerProcessInfo processInfo(String version, long clock, long filesMax) {
        return new ServerProcessInfo(version, "Some 17", "4s", clock, filesMax);
    }

    private List<String> problems() {
        return checks.findings().stream()
                .filter(finding -> finding.level() == Finding.Level.WRONG)
                .map(finding -> finding.subject() + ": " + finding.text())
                .toList();
    }

    @Test
    void theClockCheckAllowsForTheRoundTripTime() {
        checks.checkProcess("slow", processInfo("1", NOW + 9_000, -1), NOW, NOW + 10_000);
        checks.checkProcess("near", processInfo("1", NOW - 500, -1), NOW, NOW);
        checks.checkProcess("unknown", processInfo("1", -1, -1), NOW, NOW);
        assertThat(problems()).isEmpty();
        checks.checkProcess("late", processInfo("1", NOW - 501, -1), NOW, NOW + 10);
        checks.checkProcess("early", processInfo("1", NOW + 700, -1), NOW, NOW + 10);
        assertThat(problems())
                .containsExactly(
                        "late: its clock differs from this machine's by 501 ms",
                        "early: its clock differs from this machine's by 690 ms");
    }

    private static Reply backlog(long rows, long growingSeconds) {
        return Reply.ok()
                .withItem(Item.of("maintenance-backlog", Long.toString(rows)))
                .withItem(Item.of("maintenance-growing-s", Long.toString(growingSeconds)));
    }

    @Test
    void aMaintenanceBacklogIsAProblemOnlyIfItKeepsGrowing() {
        checks.checkStats("flushed", backlog(9_000_000, 30));
        checks.checkStats("older release", Reply.ok());
        assertThat(problems()).isEmpty();
        checks.checkStats("stuck", backlog(50_000, 150));
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("stuck: its maintenance backlog is 50000 rows, and has been growing");
    }

    @Test
    void aLowOpenFileLimitIsAProblem() {
        checks.checkProcess("many", processInfo("1", NOW, 16_384), NOW, NOW);
        assertThat(problems()).isEmpty();
        checks.checkProcess("few", processInfo("1", NOW, 1_024), NOW, NOW);
        assertThat(problems()).containsExactly("few: it may open 1024 files and sockets");
    }

    @Test
    void passedChecksAreReportedToo() {
        checks.checkProcess("n1", processInfo("1", NOW - 120, 20_000), NOW, NOW);
        checks.checkProcess("n2", processInfo("1", NOW, 1_048_576), NOW, NOW);
        checks.compare();
        assertThat(checks.findings())
                .contains(
                        Finding.fine("clocks", "all differ from this machine's by at most 120 ms"),
                        Finding.fine(
                                "limits", "each server may open 20000 files and sockets or more"));
    }

    private static Map<String, Long> stats(long count, long p50, long p99) {
        return Map.of("fsyncs", count, "fsync-p50-us", p50, "fsync-p99-us", p99);
    }

    @Test
    void slowFsyncsAreAProblemWithAFix() {
        assertThat(FsyncCheck.of("n1", stats(100, 1_200, 50_000)))
                .isEqualTo(Finding.fine(
                        "n1",
                        "a sync of its disk takes 1.200 ms (p50), 50.000 ms (p99);"
                                + " up to 50.000 ms (p99) is fine"));
        Finding slow = FsyncCheck.of("n1", stats(100, 1_200, 50_001));
        assertThat(slow).isNotNull();
        assertThat(slow.level()).isEqualTo(Finding.Level.WRONG);
        assertThat(slow.fix()).contains("--data-dir");
        Finding early = FsyncCheck.of("n1", stats(99, 1_200, 90_000));
        assertThat(early).isNotNull();
        assertThat(early.level()).as("too few samples for a verdict").isEqualTo(Finding.Level.FINE);
        assertThat(early.text())
                .endsWith("; measured over 99 syncs, too few for a verdict, which needs 100");
    }

    @Test
    void aDiskWithoutFsyncsYieldsNoFinding() {
        assertThat(FsyncCheck.of("n1", stats(0, 0, 0))).isNull();
        assertThat(FsyncCheck.of("n1", Map.of())).isNull();
    }

    @Test
    void versionsAreComparedAmongTheServersThatReplied() {
        checks.checkProcess("n1", processInfo("1.0", NOW, -1), NOW, NOW);
        checks.checkProcess("n2", processInfo("1.1", NOW, -1), NOW, NOW);
        checks.compare();
        assertThat(problems()).containsExactly("version: differs: {1.0=[n1], 1.1=[n2]}");
        assertThat(checks.findings()).contains(Finding.fine("Java", "Some 17"));
        assertThat(checks.problemCount()).isEqualTo(1);
    }

    private static Reply hello(String valueBytesMax) {
        return Reply.ok().with("value", valueBytesMax);
    }

    @Test
    void differentValueSizeLimitsAreReported() {
        checks.checkProcess("n1", processInfo("1.0", NOW, -1), NOW, NOW);
        checks.recordValueLimit("n1", hello("1048576"));
        checks.recordValueLimit("old", Reply.ok());
        checks.compare();
        assertThat(problems()).isEmpty();
        checks.recordValueLimit("n2", hello("4096"));
        checks.compare();
        assertThat(problems())
                .containsExactly("--max-value-bytes: differs: {1048576=[n1], 4096=[n2]}");
    }

    /** The kernel accepts connections for the socket, as for a process that was stopped with SIGSTOP. */
    @Test
    void aHungServerGetsOtherAdviceThanAStoppedOne() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Address address = new Address("127.0.0.1", silent.getLocalPort());
            checks.run(List.of(address, new Address("127.0.0.1", 1)), false);
        }
        assertThat(checks.findings())
                .extracting(Finding::fix)
                .satisfiesExactly(
                        paused -> assertThat(paused)
                                .startsWith("it accepts connections, so its process exists")
                                .contains("its log", "paused", "disk"),
                        gone -> assertThat(gone).startsWith("start it"));
    }
}
