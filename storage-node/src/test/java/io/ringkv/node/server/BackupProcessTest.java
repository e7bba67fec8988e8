package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.BackupJob;
import io.ringkv.runtime.process.NodeAccess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;

class BackupProcessTest {
    private static final BackupJob JOB = new BackupJob(
            new NodeAccess(Address.parse("127.0.0.1:1"), "cluster", "", false),
            "/backups/a",
            "/backups",
            Duration.ZERO,
            Duration.ZERO);

    /** Reads its input, which never ends, and reports nothing. */
    public static final class Stuck {
        private Stuck() {}

        public static void main(String[] arguments) throws IOException {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Needs 200 MiB of heap. */
    public static final class Large {
        private Large() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(System.in.read() + new byte[200 << 20].length);
        }
    }

    @ParameterizedTest
    @CsvSource({"256, true", "1200, false"})
    void a_backup_fails_by_itself_above_its_memory_limit(
            int memoryMib, boolean fails, @TempDir Path scratch)
            throws IOException, InterruptedException {
        try (BackupProcess process = new BackupProcess(
                Large.class.getName(), scratch, memoryMib, Duration.ofMinutes(5))) {
            String error = process.run(JOB, () -> true).error();

            assertThat(error.contains("--backup-memory-mib")).as(error).isEqualTo(fails);
        }
    }

    @Test
    void a_backup_without_progress_is_stopped(@TempDir Path scratch)
            throws IOException, InterruptedException {
        try (BackupProcess process =
                new BackupProcess(Stuck.class.getName(), scratch, 256, Duration.ZERO)) {
            BackupProcess.Outcome outcome = process.run(JOB, () -> true);

            assertThat(outcome.savedAtMs()).isZero();
            assertThat(outcome.error()).contains("no progress", "check /backups/a");
        }
        assertThat(ProcessHandle.current().children())
                .noneMatch(child ->
                        child.info().commandLine().orElse("").contains(scratch.toString()));
    }
}
