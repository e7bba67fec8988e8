package io.ringkv.integration.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Quickstart clusters with several coordinators, and clusters that lose members or data. */
@Tag("process")
@Tag("machine")
@Tag("full")
class QuickstartMembersTest extends QuickstartTestBase {
    @Test
    void threeCoordinatorsStartLoseOneAndStartAgain() throws IOException {
        String port = Integer.toString(Tool.freePort());
        Tool.Result all =
                quickstart("start", "--coordinators", "3", "--nodes", "1", "--base-port", port);
        assertThat(all.exitCode()).as(all.out() + all.err()).isZero();
        assertThat(all.out()).contains("3 coordinators and one node");
        List<Long> processes = processes(status());
        assertThat(processes).hasSize(4);

        ProcessHandle.of(processes.get(0)).ifPresent(ProcessHandle::destroyForcibly);
        Await.until(
                "the status reports c1 as stopped",
                Duration.ofSeconds(30),
                () -> status().out().contains("c1 is stopped"));
        Tool.Result again = quickstart("start");
        assertThat(again.exitCode()).as(again.out() + again.err()).isZero();

        assertThat(quickstart("stop").exitCode()).isZero();
        Tool.delete(dir.resolve("ringkv-data").resolve("c2").resolve("data"));
        Tool.Result joined = quickstart("start");
        assertThat(joined.exitCode()).as(joined.out() + joined.err()).isZero();
        assertThat(quickstart("stop").exitCode()).isZero();
        assertThat(quickstart("clean").exitCode()).isZero();
        assertThat(dir.resolve("ringkv-data")).doesNotExist();
    }

    @Test
    void threeEqualServersFormACluster() {
        String port = Integer.toString(Tool.freePort());
        Tool.Result all = quickstart("--servers", "3", "--base-port", port);
        assertThat(all.exitCode()).as(all.out() + all.err()).isZero();
        assertThat(all.out()).contains("3 servers, each with a coordinator", "killed s");
        Await.until(
                "the cluster is healthy again",
                Duration.ofSeconds(30),
                () -> status().exitCode() == 0);
        List<Long> processes = processes(status());
        assertThat(processes).hasSize(3);
        assertThat(quickstart("start", "--servers", "2").err()).contains("has 3 servers");

        ProcessHandle.of(processes.get(0)).ifPresent(ProcessHandle::destroyForcibly);
        Await.until(
                "the status reports s1 as stopped",
                Duration.ofSeconds(30),
                () -> status().out().contains("s1 is stopped"));
        Tool.Result again = quickstart("start");
        assertThat(again.exitCode()).as(again.out() + again.err()).isZero();
        assertThat(quickstart("stop").exitCode()).isZero();
        assertThat(quickstart("clean").exitCode()).isZero();
        assertThat(dir.resolve("ringkv-data")).doesNotExist();
    }

    @Test
    void aRemovedNodeIsSkippedAndFinallyCleanedUp() {
        Tool.Result started = quickstart("start", "--nodes", "2");
        assertThat(started.exitCode()).as(started.out()).isZero();
        Matcher port = Pattern.compile("the coordinator has port ([0-9]+)").matcher(started.out());
        assertThat(port.find()).isTrue();
        String coordinator = "127.0.0.1:" + port.group(1);
        assertThat(Tool.kv(dir, coordinator, "", "set-replicas", "1").exitCode())
                .isZero();
        Tool.Result removed = Tool.kv(dir, coordinator, "", "remove", "n2", "--yes");
        assertThat(removed.exitCode()).as(removed.err()).isZero();
        quickstart("stop");
        Tool.Result again = quickstart("start");
        assertThat(again.exitCode()).as(again.out()).isZero();
        assertThat(again.out())
                .contains(
                        "n2 was removed from the cluster, and is no longer started",
                        "healthy: one node");
        Tool.Result stats = Tool.kv(dir, coordinator, "", "stats");
        assertThat(stats.exitCode()).as(stats.err()).isZero();
        // Slots are briefly in term recovery while their primaries return to the preferred nodes.
        Await.until("health", Duration.ofSeconds(30), () -> status().exitCode() == 0);
        demoWorksNextToAForeignNode(coordinator);
        quickstart("stop");
        assertThat(quickstart("clean").exitCode()).isZero();
        assertThat(dir.resolve("ringkv-data")).doesNotExist();
    }

    private void demoWorksNextToAForeignNode(String coordinator) {
        int nodePort = Tool.freePort();
        RealServer other = new RealServer(
                "n9",
                nodePort,
                dir,
                List.of(
                        Tool.KV,
                        "node",
                        "--id=n9",
                        "--port=" + nodePort,
                        "--data-dir=" + dir.resolve("n9"),
                        "--coordinator=" + coordinator));
        other.embedded(true).start();
        try {
            Await.until(
                    "n9 has joined",
                    Duration.ofSeconds(30),
                    () -> Tool.kv(dir, coordinator, "", "nodes").out().contains("n9"));
            Tool.Result demo = quickstart("demo");
            assertThat(demo.exitCode()).as(demo.out()).isZero();
            assertThat(demo.out()).contains("healthy: 2 nodes");
        } finally {
            RealServer.abort(List.of(other));
        }
    }

    @Test
    void aCoordinatorThatLostItsDataIsRebuiltFromTheNodes() throws IOException {
        String port = Integer.toString(Tool.freePort());
        Tool.Result start = quickstart("start", "--nodes", "1", "--base-port", port);
        assertThat(start.exitCode()).as(start.out() + start.err()).isZero();
        String server = "--server=127.0.0.1:" + port;
        Tool.runOrFail(dir, Tool.KV, "put", "k", "v", server);
        long coordinator = processes(status()).get(0);
        ProcessHandle.of(coordinator).ifPresent(ProcessHandle::destroyForcibly);
        Await.until(
                "the coordinator has exited",
                Duration.ofSeconds(10),
                () -> !isRunning(coordinator));
        Tool.Result status = quickstart("status");
        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.out()).startsWith("DEGRADED\n  coordinator is stopped, n1 runs; ");
        Tool.delete(dir.resolve("ringkv-data").resolve("coordinator").resolve("data"));
        Tool.Result again = quickstart("start");
        assertThat(again.exitCode()).as(again.out() + again.err()).isZero();
        assertThat(again.out()).contains("started with --rebuild");
        assertThat(Tool.run(dir, "", Tool.KV, "get", "k", server).out()).isEqualTo("v");
    }
}
