package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ringkv.coordinator.contract.MetadataLogContract;
import io.ringkv.coordinator.contract.RecordingCore;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.TestPorts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The Ratis implementation satisfies the metadata log contract. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("thorough")
class RatisLogTest extends MetadataLogContract {
    @TempDir
    private Path directory;

    @Override
    protected Process start() throws Exception {
        RecordingCore core = new RecordingCore();
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, Throwable::printStackTrace);
        LogMember self = new LogMember(new Coordinator("c1", "127.0.0.1", 5000), TestPorts.next());
        RatisLog log = RatisLog.open(
                new RatisLogConfig(
                        directory, self, "127.0.0.1", List.of(self), null, "", SNAPSHOT_ENTRIES),
                loop,
                Throwable::printStackTrace);
        loop.run(core);
        log.start();
        return new RatisProcess(core, loop, log);
    }

    @Override
    protected void letTimePass() {
        LockSupport.parkNanos(5_000_000L);
    }

    private record RatisProcess(RecordingCore core, ServerLoop loop, RatisLog ratis)
            implements Process {
        @Override
        public MetadataLog log() {
            return ratis;
        }

        @Override
        public void kill() throws IOException {
            loop.close();
            ratis.close();
        }
    }

    /** A coordinator that is rebuilt appends the whole view at once. */
    @Test
    void theViewOfAnyClusterFitsIntoOneEntry() throws Exception {
        Process first = start();
        awaitState(first, 0);
        for (int size : new int[] {4_761_837, RatisSettings.ENTRY_BYTES_MAX, 10}) {
            first.log().append("v".repeat(size).getBytes(StandardCharsets.UTF_8));
        }
        awaitState(first, 3);
        assertThat(first.core().events()).doesNotContain("lost", "failed");
        first.kill();
        Process second = start();
        awaitState(second, 3);
        assertThat(second.core().state())
                .extracting(String::length)
                .containsExactly(4_761_837, RatisSettings.ENTRY_BYTES_MAX, 10);
        second.kill();
    }

    /** A power cut can leave the first snapshot empty; the log still has all of its entries. */
    @Test
    void aTruncatedSnapshotIsDiscarded() throws Exception {
        Process first = start();
        awaitState(first, 0);
        first.log().append("entry".getBytes(StandardCharsets.UTF_8));
        awaitState(first, 1);
        first.kill();
        Path group;
        try (Stream<Path> all = Files.walk(directory)) {
            group = all.filter(path -> path.endsWith("sm")).findFirst().orElseThrow();
        }
        Path cut = Files.createFile(group.resolve("snapshot.1_5"));
        Process second = start();
        awaitState(second, 1);
        second.kill();
        assertThat(cut).doesNotExist();
    }

    private void awaitState(Process process, int entries) {
        await().dontCatchUncaughtExceptions()
                .atMost(Duration.ofMinutes(1))
                .until(() -> process.core().state().size() >= entries
                        && process.core().events().contains("leading"));
    }
}
