package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A mistyped path, or one whose disk is not mounted, looks like a new data directory. The server starts there, and
 * reports that the directory is new.
 */
@Tag("process")
@Tag("full")
class NewDataDirectoryTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    @TempDir
    private Path dir;

    private final int port = Tool.freePort();
    private RealServer running;

    @AfterEach
    void end() {
        if (running != null && running.isRunning()) {
            running.kill9();
        }
    }

    /** Starts a server, stops it once it is ready, and returns its output. */
    private String start(String name, String... words) throws IOException {
        running = new RealServer(name, port, dir, List.of(words));
        Files.deleteIfExists(running.log());
        running.start();
        Await.until(
                name + " is ready",
                TIMEOUT,
                () -> running.logText().lines().anyMatch(line -> line.startsWith("ready ")));
        running.stop(TIMEOUT);
        return running.logText();
    }

    private static String readyLine(String output) {
        return output.lines()
                .filter(line -> line.startsWith("ready "))
                .findFirst()
                .orElseThrow();
    }

    private static void assertInReadyLineAndLog(String output, String text) {
        assertThat(readyLine(output)).contains("with " + text);
        assertThat(output).contains("starts with " + text);
    }

    @Test
    void aServerNamesTheNewDirectoriesOfBothRolesOnce() throws IOException {
        String[] words = {Tool.KV, "server", "--port=" + port, "--data-dir=data"};
        String first = start("server", words);
        Path data = dir.toRealPath().resolve("data");
        assertInReadyLineAndLog(first, "a new, empty directory " + data.resolve("node"));
        assertInReadyLineAndLog(first, "a new, empty directory " + data.resolve("coordinator"));
        assertThat(start("server", words)).doesNotContain("new, empty");
    }

    @Test
    void aNodeWhoseStoreIsGoneSaysSo() throws IOException {
        String[] words = {
            Tool.KV,
            "node",
            "--id=n1",
            "--port=" + port,
            "--data-dir=n1",
            "--coordinator=127.0.0.1:" + Tool.freePort()
        };
        Path data = dir.toRealPath().resolve("n1");
        String first = start("node", words);
        assertThat(readyLine(first)).startsWith("ready node n1 on 127.0.0.1:" + port);
        assertInReadyLineAndLog(first, "a new, empty directory " + data);
        Tool.delete(data.resolve("store"));
        assertInReadyLineAndLog(
                start("node", words), "a new, empty store " + data.resolve("store"));
    }

    @Test
    void aCoordinatorWhoseLogIsGoneSaysSo() throws IOException {
        String[] words = {
            Tool.KV,
            "coordinator",
            "--port=" + port,
            "--log-port=" + Tool.freePort(),
            "--data-dir=c1"
        };
        Path data = dir.toRealPath().resolve("c1");
        assertInReadyLineAndLog(start("coordinator", words), "a new, empty directory " + data);
        assertThat(start("coordinator", words)).doesNotContain("new, empty");
        Tool.delete(data.resolve("log"));
        assertInReadyLineAndLog(start("coordinator", words), "a new, empty log in " + data);
    }
}
