package io.ringkv.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.core.Health;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

class ServerProcessTest {
    @TempDir
    private Path dir = Path.of(".");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private ServerProcess self(long startedMs) throws IOException {
        Files.createDirectories(dir.resolve("coordinator"));
        ServerProcess self =
                new ServerProcess("coordinator", 5000, ProcessHandle.current().pid(), startedMs);
        self.write(dir);
        return self;
    }

    private static long startedMs() {
        return ProcessHandle.current().info().startInstant().orElseThrow().toEpochMilli();
    }

    private Quickstart quickstart() {
        return new Quickstart(dir, new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    @Test
    void aRecordIsReadBackAsItWasWritten() throws IOException {
        ServerProcess self = self(startedMs());
        assertThat(ServerProcess.read(dir, "coordinator")).isEqualTo(self);
        assertThat(self.isRunning()).isTrue();
    }

    @Test
    void theDemoReportsStoppedServers() throws IOException {
        self(startedMs());
        Files.createDirectories(dir.resolve("n1"));
        new ServerProcess("n1", 5001, ProcessHandle.current().pid(), 0).write(dir);
        assertThat(quickstart().demo()).isEqualTo(1);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("not all of the cluster in ")
                .contains("runs: n1 is stopped", "kv quickstart start");
    }

    @Test
    void anUnrelatedProcessWithAReusedPidIsNotStopped() throws IOException {
        ServerProcess stranger = self(startedMs() - 60_000);
        assertThat(stranger.isRunning()).isFalse();
        assertThat(quickstart().stop()).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("nothing runs");
    }

    /** Starts a process that has {@code --data-dir} on its command line, as servers do. */
    private static Process startWithDataDir(Path data) throws IOException {
        return new ProcessBuilder(
                        "sh", "-c", "sleep 1000 & wait", "sh", "--data-dir", data.toString())
                .start();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aProcessWithAnotherDataDirectoryIsNotStopped() throws Exception {
        Path original = Files.createDirectories(dir.resolve("one/coordinator/data"));
        Process server = startWithDataDir(original);
        try {
            long started = server.info().startInstant().orElseThrow().toEpochMilli();
            Files.createDirectories(dir.resolve("copy/coordinator/data"));
            for (String place : List.of("one", "copy")) {
                new ServerProcess("coordinator", 5000, server.pid(), started)
                        .write(dir.resolve(place));
            }
            PrintStream to = new PrintStream(out, true, StandardCharsets.UTF_8);
            assertThat(new Quickstart(dir.resolve("copy"), to).isRunning()).isFalse();
            assertThat(new Quickstart(dir.resolve("copy"), to).stop()).isZero();
            assertThat(server.isAlive()).isTrue();
            Path link = Files.createSymbolicLink(dir.resolve("link"), dir.resolve("one"));
            assertThat(new Quickstart(link, to).isRunning())
                    .as("through a symbolic link")
                    .isTrue();
            assertThat(new Quickstart(dir.resolve("one"), to).stop()).isZero();
            assertThat(server.waitFor(10, TimeUnit.SECONDS)).isTrue();
        } finally {
            server.descendants().forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly();
        }
    }

    @Test
    void onlyTheTailOfALongLogIsRead() throws IOException {
        Path log = dir.resolve("log");
        assertThat(ServerLog.tail(log, 0)).isEmpty();
        try (RandomAccessFile sparse = new RandomAccessFile(log.toFile(), "rw")) {
            sparse.setLength(5L << 30);
        }
        Files.writeString(log, "\none\ntwo\nthree\n", StandardOpenOption.APPEND);
        assertThat(ServerLog.lastLines(log, 2)).containsExactly("two", "three");
        assertThat(ServerLog.tail(log, Files.size(log) - 6)).containsExactly("three");
        assertThat(ServerLog.lastLines(log, 9)).hasSize(4).endsWith("one", "two", "three");
    }

    /** The parent execs a program that never reaps its child. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aZombieProcessDoesNotCountAsRunning() throws Exception {
        Process parent =
                new ProcessBuilder("sh", "-c", "sleep 1000 & echo $!; exec sleep 1000").start();
        try {
            long pid = Long.parseLong(parent.inputReader().readLine());
            ProcessHandle child = ProcessHandle.of(pid).orElseThrow();
            long started = child.info().startInstant().orElseThrow().toEpochMilli();
            ServerProcess server = new ServerProcess("n1", 5001, pid, started);
            assertThat(server.isRunning()).isTrue();
            Path parentsName = Path.of("/proc", Long.toString(parent.pid()), "comm");
            while (!Files.readString(parentsName).startsWith("sleep")) {
                Thread.onSpinWait();
            }
            assertThat(child.destroyForcibly()).isTrue();
            Path stat = Path.of("/proc", Long.toString(pid), "stat");
            while (!Files.readString(stat).contains(") Z")) {
                Thread.onSpinWait();
            }
            assertThat(server.isRunning()).isFalse();
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void cleanRefusesWhileSomethingRuns() throws IOException {
        self(startedMs());
        assertThat(quickstart().clean()).isEqualTo(1);
        assertThat(dir.resolve("coordinator")).exists();
    }

    @Test
    void cleanKeepsUnrelatedFiles() throws IOException {
        self(startedMs() - 60_000);
        Files.createFile(dir.resolve("mine"));
        assertThat(quickstart().clean()).isZero();
        assertThat(dir.resolve("coordinator")).doesNotExist();
        assertThat(dir.resolve("mine")).exists();
    }

    @Test
    void aSecondStartReportsThatTheClusterIsRunning() throws IOException {
        self(startedMs());
        assertThat(quickstart().start(1, 3, 5000)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("already runs");
    }

    @Test
    void statusWithoutServersIsUnavailable() throws IOException {
        LocalStatus status = quickstart().status();
        assertThat(status.health()).isEqualTo(Health.UNAVAILABLE);
        assertThat(status.servers()).isEmpty();
    }

    /** The coordinator's port is inferred: ports are assigned in order, so it is the one before the first node's. */
    @Test
    void nodesWithoutACoordinatorRecordStillCountAsACluster() throws IOException {
        Files.createDirectories(dir.resolve("n1"));
        new ServerProcess("n1", 5001, ProcessHandle.current().pid(), 0).write(dir);
        assertThat(quickstart().counts().nodes()).isEqualTo(1);
        assertThat(quickstart().status().servers().get(0).address()).isEqualTo("127.0.0.1:5000");
        assertThat(quickstart().clean()).isZero();
        assertThat(dir.resolve("n1")).doesNotExist();
    }
}
