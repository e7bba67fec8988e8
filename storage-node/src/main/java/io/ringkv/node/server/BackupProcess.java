package io.ringkv.node.server;

import io.ringkv.runtime.process.BackupJob;
import io.ringkv.runtime.process.ToolProcess;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs one {@link BackupJob} in a process of its own. Compression, large values and the S3 library then take nothing from the
 * node's heap, and pause none of its requests.
 */
final class BackupProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupProcess.class);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration SILENCE_MAX = Duration.ofMinutes(15);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** It is part of the command line, which every package has beside the server. */
    private static final String MAIN_CLASS = "io.ringkv.cli.command.backup.ScheduledBackup";

    /**
     * @param savedAtMs the time of the new backup; 0 if there is none
     * @param error empty unless the backup, or the deletion of old ones, has failed
     */
    record Outcome(long savedAtMs, String error) {}

    private final Process process;
    private final Duration silenceMax;
    private long savedAtMs;
    private String lastMessage = "";

    /**
     * @param scratch the directory for temporary files
     * @param memoryMib the limit of the process
     */
    BackupProcess(Path scratch, int memoryMib) throws IOException {
        this(MAIN_CLASS, scratch, memoryMib, SILENCE_MAX);
    }

    /** @param silenceMax the process is stopped when it has reported no progress for this long */
    BackupProcess(String mainClass, Path scratch, int memoryMib, Duration silenceMax)
            throws IOException {
        this.silenceMax = silenceMax;
        process = ToolProcess.builder(
                        memoryMib, BackupJob.SCRATCH_PROPERTY + "=" + scratch, mainClass)
                .start();
    }

    /** @param isWanted the process is stopped when this returns false */
    Outcome run(BackupJob job, BooleanSupplier isWanted) throws IOException, InterruptedException {
        job.writeTo(process.getOutputStream());
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            long heardAt = System.nanoTime();
            for (boolean hasEnded = false; !hasEnded; ) {
                hasEnded = process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS);
                while (lines.ready()) {
                    take(Objects.requireNonNullElse(lines.readLine(), BackupJob.PROGRESS));
                    heardAt = System.nanoTime();
                }
                if (!isWanted.getAsBoolean()) {
                    return stop("the backup was cancelled, because the destination has changed");
                }
                if (System.nanoTime() - heardAt > silenceMax.toNanos()) {
                    return stop("the backup has made no progress for " + silenceMax.toMinutes()
                            + " minutes, and was stopped; check " + job.destination());
                }
            }
        }
        int exitCode = process.exitValue();
        if (exitCode == 0) {
            return new Outcome(savedAtMs, "");
        }
        return new Outcome(
                savedAtMs,
                exitCode == BackupJob.FAILED
                        ? lastMessage
                        : "the backup process has ended with the code " + exitCode
                                + "; see the node's log, and raise --backup-memory-mib if it lacked memory");
    }

    private void take(String line) {
        if (line.startsWith(BackupJob.SAVED)) {
            String[] words = line.split(" ", 3);
            savedAtMs = Long.parseLong(words[1]);
            LOG.info("saved the backup {}", words[2]);
        } else if (!line.equals(BackupJob.PROGRESS)) {
            LOG.info("backup: {}", line);
            lastMessage = line;
        }
    }

    private Outcome stop(String why) throws InterruptedException {
        close();
        // On a stuck file system, it cannot remove its incomplete backup either.
        if (!process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            process.destroyForcibly();
        }
        return new Outcome(0, why);
    }

    /** The process removes an incomplete backup before it ends. */
    @Override
    public void close() {
        process.destroy();
    }
}
