package io.ringkv.integration.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A new user's first minute: start, demo, status, stop, clean. */
@Tag("process")
@Tag("machine")
@Tag("full")
class QuickstartTest extends QuickstartTestBase {
    @Test
    void allStepsWorkWhenTheBasePortIsTaken() throws IOException {
        try (ServerSocket taken =
                new ServerSocket(Tool.freePort(), 1, InetAddress.getLoopbackAddress())) {
            Tool.Result all = quickstart("--base-port", Integer.toString(taken.getLocalPort()));
            assertThat(all.exitCode()).as(all.out() + all.err()).isZero();
            assertThat(all.out())
                    .contains("healthy", "PUT demo:first", "killed n", "started n")
                    .contains("GET demo:second    written while");
            String redisCli =
                    all.out().replaceAll("(?s).*\\n  (redis-cli[^\\n]*) set greeting.*", "$1");
            assertThat(Tool.run(dir, "SET a 1\nSET b 2\n", "sh", "-c", redisCli + " --pipe")
                            .out())
                    .contains("errors: 0, replies: 2");
            assertThat(Tool.run(dir, "", "sh", "-c", redisCli + " cluster slots")
                            .out())
                    .contains("cluster support disabled");
        }
        assertThat(dir.resolve("ringkv-data")).isDirectory();
        Await.until(
                "healthy again after the demonstration",
                Duration.ofSeconds(30),
                () -> status().exitCode() == 0);
        List<Long> processes = processes(status());
        assertThat(processes).hasSize(4).allMatch(QuickstartTestBase::isRunning);
        assertThat(quickstart("status", "--output", "json").assertSucceeded().out())
                .startsWith("{\"health\":\"HEALTHY\",\"reasons\":[],\"servers\":[")
                .contains("\"state\":\"RUNNING\",\"process\":" + processes.get(0) + "}");

        Tool.Result again = quickstart("start");
        assertThat(again.exitCode()).isZero();
        assertThat(again.out()).contains("already runs");
        assertThat(quickstart("clean").exitCode()).isEqualTo(1);
        assertThat(again.out()).endsWith("/bin/kv quickstart stop\n");

        assertThat(quickstart("stop").exitCode()).isZero();
        assertThat(processes).noneMatch(QuickstartTestBase::isRunning);
        assertThat(quickstart("status").exitCode()).isEqualTo(2);
        assertThat(quickstart("stop").exitCode()).isZero();

        assertThat(quickstart("clean").out()).contains("removed");
        assertThat(dir.resolve("ringkv-data")).doesNotExist();
    }

    @Test
    void twoConcurrentStartsCreateOneClusterWhichIsFoundWithoutItsProcessFiles()
            throws IOException {
        String port = Integer.toString(Tool.freePort());
        String[] start = {"start", "--nodes", "1", "--base-port", port};
        CompletableFuture<Tool.Result> other =
                CompletableFuture.supplyAsync(() -> quickstart(start));
        Tool.Result one = quickstart(start);
        Tool.Result two = other.join();
        assertThat(one.exitCode()).as(one.out() + one.err()).isZero();
        assertThat(two.exitCode()).as(two.out() + two.err()).isZero();
        List<Long> processes = processes(status());
        assertThat(processes).hasSize(2).allMatch(QuickstartTestBase::isRunning);

        Path data = dir.resolve("ringkv-data");
        for (String name : List.of("coordinator", "n1")) {
            Files.delete(data.resolve(name).resolve("process"));
        }
        assertThat(processes(status())).isEqualTo(processes);
        assertThat(quickstart("clean", "--yes").exitCode()).isEqualTo(1);
        assertThat(quickstart("start").out()).contains("already runs");
        assertThat(quickstart("stop").exitCode()).isZero();
        assertThat(processes).noneMatch(QuickstartTestBase::isRunning);
        assertThat(data.resolve("n1").resolve("data")).isDirectory();
    }

    @Test
    void aCopyOfTheDirectoryLeavesTheOriginalAlone() {
        String port = Integer.toString(Tool.freePort());
        Tool.Result start = quickstart("start", "--nodes", "1", "--base-port", port);
        assertThat(start.exitCode()).as(start.out() + start.err()).isZero();
        assertThat(start.out()).contains("KV_SERVER=127.0.0.1:" + port + ",127.0.0.1:");
        Tool.runOrFail(dir, "cp", "-a", "ringkv-data", "copy");
        assertThat(quickstart("status", "--dir", "copy").out()).startsWith("UNAVAILABLE");
        assertThat(quickstart("stop", "--dir", "copy").out()).contains("nothing runs");
        Tool.Result copy = quickstart("start", "--dir", "copy");
        assertThat(copy.exitCode()).as(copy.out()).isEqualTo(1);
        assertThat(copy.out()).contains("keeps its original ports", port);
        quickstart("status").assertSucceeded();
        quickstart("stop", "--dir", "copy");
        assertThat(processes(status())).hasSize(2).allMatch(QuickstartTestBase::isRunning);

        String server = "127.0.0.1:" + port;
        assertThat(Tool.kv(dir, server, "", "put", "k", "v").exitCode()).isZero();
        long coordinator = processes(status()).get(0);
        ProcessHandle.of(coordinator).ifPresent(ProcessHandle::destroyForcibly);
        assertThat(Tool.kv(dir, server, "", "get", "k").out())
                .as("a command falls back to the node that the previous command discovered")
                .isEqualTo("v");
    }

    @Test
    void twoClustersInSeparateDirectoriesShareNoPort() throws IOException {
        String port = Integer.toString(Tool.freePort());
        String[] one = {"start", "--nodes", "1", "--base-port", port, "--dir", "one"};
        String[] two = {"start", "--nodes", "1", "--base-port", port, "--dir", "two"};
        try {
            CompletableFuture<Tool.Result> other =
                    CompletableFuture.supplyAsync(() -> quickstart(two));
            Tool.Result first = quickstart(one);
            Tool.Result second = other.join();
            assertThat(first.exitCode()).as(first.out() + first.err()).isZero();
            assertThat(second.exitCode()).as(second.out() + second.err()).isZero();
            for (String place : List.of("one", "two")) {
                Tool.Result status = quickstart("status", "--dir", place).assertSucceeded();
                assertThat(processes(status)).hasSize(2).allMatch(QuickstartTestBase::isRunning);
            }
        } finally {
            quickstart("stop", "--dir", "one");
            quickstart("stop", "--dir", "two");
        }
    }

    @Test
    void stopWaitsForAStartInProgress() {
        String port = Integer.toString(Tool.freePort());
        CompletableFuture<Tool.Result> start = CompletableFuture.supplyAsync(
                () -> quickstart("start", "--nodes", "1", "--base-port", port));
        Path lock = dir.resolve("ringkv-data").resolve("quickstart.lock");
        Await.until("the start is under way", Duration.ofSeconds(30), () -> Files.exists(lock));
        Tool.Result stop = quickstart("stop");
        assertThat(start.join().exitCode()).isZero();
        assertThat(stop.out()).contains("another quickstart is running", "stopped;");
        assertThat(processes(status())).noneMatch(QuickstartTestBase::isRunning);
        assertThat(quickstart("clean", "--yes").exitCode()).isZero();
        assertThat(dir.resolve("ringkv-data")).doesNotExist();
    }

    @Test
    void badArgumentsAreUsageErrors() {
        assertThat(quickstart("all").exitCode()).isEqualTo(2);
        assertThat(quickstart("begin").err())
                .contains("none of start, demo, stop, status, clean")
                .doesNotContain("all,");
        assertThat(quickstart("begin").exitCode()).isEqualTo(2);
        assertThat(quickstart("start", "--nodes", "0").exitCode()).isEqualTo(2);
        assertThat(quickstart("start", "--base-port", "x").exitCode()).isEqualTo(2);
        assertThat(dir.resolve("ringkv-data")).doesNotExist();
    }
}
