package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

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
class BegunAnewTest {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @TempDir
    private Path dir;

    private final int port = Tool.freePort();
    private RealServer running;

    @AfterEach
    void end() {
        if (running != null && running.runs()) {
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
                PATIENCE,
                () -> running.logged().lines().anyMatch(line -> line.startsWith("ready ")));
        running.stop(PATIENCE);
        return running.logged();
    }

    private static String readyLine(String said) {
        return said.lines()
                .filter(line -> line.startsWith("ready "))
                .findFirst()
                .orElseThrow();
    }

    private static void assertSaidTwice(String said, String what) {
        assertThat(readyLine(said)).contains("with " + what);
        assertThat(said).contains("begins with " + what);
    }

    @Test
    void aServerNamesTheNewDirectoriesOfBothRolesOnce() throws IOException {
        String[] words = {Tool.KV, "server", "--port=" + port, "--data-dir=data"};
        String first = start("server", words);
        Path data = dir.toRealPath().resolve("data");
        assertSaidTwice(first, "a new, empty directory " + data.resolve("node"));
        assertSaidTwice(first, "a new, empty directory " + data.resolve("coordinator"));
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
        assertSaidTwice(first, "a new, empty directory " + data);
        Tool.delete(data.resolve("store"));
        assertSaidTwice(start("node", words), "a new, empty store " + data.resolve("store"));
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
        assertSaidTwice(start("coordinator", words), "a new, empty directory " + data);
        assertThat(start("coordinator", words)).doesNotContain("new, empty");
        Tool.delete(data.resolve("log"));
        assertSaidTwice(start("coordinator", words), "a new, empty log in " + data);
    }
}
