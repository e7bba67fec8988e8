package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.cli.command.storage.Storage;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.client.KvException;
import io.ringkv.model.settings.BackupDestination;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.runtime.process.BackupJob;
import io.ringkv.runtime.tls.ServerTls;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The process that a node starts for a {@link BackupJob}. */
public final class ScheduledBackup {
    private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(10);

    private final BackupJob job;
    private final PrintStream out;
    private long progressShownAt = System.nanoTime();

    private ScheduledBackup(BackupJob job, PrintStream out) {
        this.job = job;
        this.out = out;
    }

    public static void main(String[] args) throws IOException {
        PrintStream out = new PrintStream(
                new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        ScheduledBackup backup = new ScheduledBackup(BackupJob.readFrom(System.in), out);
        NodeConnections.exitWithNode();
        try {
            backup.run();
        } catch (CommandException | KvException | IOException e) {
            backup.log(String.valueOf(e.getMessage()));
            System.exit(BackupJob.FAILED);
        } catch (RuntimeException e) {
            e.printStackTrace(out);
            System.exit(1);
        }
        System.exit(ExitCode.OK);
    }

    private void run() throws IOException {
        try (Storage storage = Storage.at(job.destination(), System.getenv());
                ServerTls tls = ServerTls.forDialing(
                        job.access().requiresTls(), job.access().secret())) {
            refuseLinks();
            deleteLeftovers(storage);
            // A chain can be deleted only when it has ended.
            Duration chainAgeMax = Collections.min(List.of(job.fullInterval(), job.retention()));
            // If the chain turns out to be damaged, a full backup starts a new one.
            if (!backUp(storage, tls, chainAgeMax) && !backUp(storage, tls, Duration.ZERO)) {
                throw new IOException(
                        "a new full backup is damaged already; no old one was deleted. Check "
                                + storage);
            }
        }
    }

    /** A link below the allowed directory could lead anywhere. */
    private void refuseLinks() throws IOException {
        if (job.destination().startsWith(BackupDestination.S3)) {
            return;
        }
        Path allowed = Path.of(job.allowedParent());
        for (Path path = Path.of(job.destination());
                path != null && !path.equals(allowed);
                path = path.getParent()) {
            if (Files.isSymbolicLink(path)) {
                throw new IOException(
                        path
                                + " is a symbolic link; name its target, or add it to --backup-destinations");
            }
        }
    }

    /**
     * Only the node's own folder has no retention, and nobody else writes there. What crashed attempts have left would
     * otherwise fill the node's disk until one succeeds.
     */
    private void deleteLeftovers(Storage storage) throws IOException {
        if (job.retention().isZero() && Files.isDirectory(Path.of(job.destination()))) {
            for (String folder : storage.folders()) {
                if (folder.endsWith(Storage.UNPUBLISHED) && !storage.isLink(folder)) {
                    storage.deleteFolder(folder, BackupWriter.OWNER);
                }
            }
        }
    }

    /** Makes a backup, and deletes old ones. Returns false if they must stay, because the new one cannot be restored. */
    private boolean backUp(Storage storage, ServerTls tls, Duration chainAgeMax)
            throws IOException {
        BackupCreator.Created created = new BackupCreator(
                        storage, job.access().cluster(), true, this::log)
                .create(
                        chainAgeMax,
                        () -> new BackupSnapshot(new NodeConnections(job.access(), tls)),
                        this::showProgress);
        String folder = created.name().toString();
        log(BackupJob.SAVED + created.manifest().atMs() + " " + storage.addressOf(folder));
        try {
            return new Retention(storage, job.access().cluster(), this::log)
                    .apply(created.name(), job.retention(), () -> isIntact(storage, folder));
        } catch (CommandException | IOException e) {
            throw new IOException(
                    "the backup is complete, but old ones cannot be deleted: " + e.getMessage(), e);
        }
    }

    private boolean isIntact(Storage storage, String folder) throws IOException {
        StoredBackup backup = StoredBackup.find(storage, folder);
        if (backup == null) {
            return false;
        }
        try (BackupChain chain = new BackupChain(backup)) {
            List<String> problems = chain.problems(this::showProgress);
            problems.forEach(this::log);
            return problems.isEmpty();
        }
    }

    private void showProgress(long keys) {
        long now = System.nanoTime();
        if (now - progressShownAt > PROGRESS_PERIOD.toNanos()) {
            progressShownAt = now;
            log(BackupJob.PROGRESS);
        }
    }

    private void log(String line) {
        out.println(TerminalEscaper.escape(line));
    }
}
