package io.ringkv.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.ScriptedServer;
import io.ringkv.client.core.Health;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.MemberState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The test's own process id stands in for those of running servers. */
class QuickstartTest {
    @TempDir
    private Path dir;

    /** A coordinator that has just started may have a stale view. */
    @Test
    void aNodeIsOmittedOnceTheNewestViewShowsItAsRemoved() throws IOException {
        try (ScriptedServer behind = ScriptedServer.coordinator(QuickstartTest::healthy);
                ScriptedServer ahead = ScriptedServer.coordinator(QuickstartTest::healthy)) {
            ahead.withMembers(ahead.asMember("n1", MemberState.REMOVED));
            recordRunning("c1", ahead);
            recordRunning("c2", behind);
            write(ServerProcess.withoutProcess("n1", ahead.address().port() + 1));
            Quickstart quickstart = new Quickstart(
                    dir,
                    new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
            assertThat(quickstart.status().health()).isEqualTo(Health.HEALTHY);
            assertThat(quickstart.counts().nodes()).isZero();
        }
    }

    private static Reply healthy(Request request) {
        return Reply.ok().with("health", "HEALTHY");
    }

    private void recordRunning(String name, ScriptedServer server) throws IOException {
        ProcessHandle self = ProcessHandle.current();
        long started = self.info().startInstant().orElseThrow().toEpochMilli();
        write(new ServerProcess(name, server.address().port(), self.pid(), started));
    }

    private void write(ServerProcess server) throws IOException {
        Files.createDirectories(dir.resolve(server.name()));
        server.write(dir);
    }
}
