package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.runtime.process.Address;
import io.ringkv.runtime.process.BackupJob;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;

class BackupProcessTest {
    private static final BackupJob JOB = new BackupJob(
            Address.parse("127.0.0.1:1"),
            "cluster",
            "",
            false,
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

    @Test
    void a_backup_without_progress_is_stopped(@TempDir Path scratch)
            throws IOException, InterruptedException {
        try (BackupProcess process =
                new BackupProcess(Stuck.class.getName(), scratch, Duration.ZERO)) {
            BackupProcess.Outcome outcome = process.run(JOB, () -> true);

            assertThat(outcome.savedAtMs()).isZero();
            assertThat(outcome.error()).contains("no progress", "check /backups/a");
        }
        assertThat(ProcessHandle.current().children())
                .noneMatch(child ->
                        child.info().commandLine().orElse("").contains(scratch.toString()));
    }
}
