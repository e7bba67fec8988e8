package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.coordinator.contract.MetadataLogContract;
import io.ringkv.coordinator.contract.RecordingCore;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.ServerLoop;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

class LocalLogTest extends MetadataLogContract {
    @TempDir
    private Path directory = Path.of("");

    private record LocalProcess(RecordingCore core, ServerLoop loop, LocalLog log)
            implements Process {
        @Override
        public void kill() {
            loop.close();
        }
    }

    @Override
    protected Process start() throws IOException {
        RecordingCore core = new RecordingCore();
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, Throwable::printStackTrace);
        LocalLog log = new LocalLog(
                loop, new Coordinator("c1", "127.0.0.1", 5000), directory.resolve("metadata"));
        loop.run(core);
        try {
            log.start();
        } catch (IOException e) {
            loop.close();
            throw e;
        }
        return new LocalProcess(core, loop, log);
    }

    @Override
    protected void letTimePass() {
        LockSupport.parkNanos(5_000_000L);
    }

    @Test
    void aDamagedFileIsRefused() throws IOException {
        Files.writeString(directory.resolve("metadata"), "longer than a header");
        assertThatThrownBy(this::start).hasMessageContaining("metadata is damaged");
    }
}
