package io.ringkv.client.command.backup;

import io.ringkv.client.KvException;
import io.ringkv.client.command.cluster.LargeValues;
import io.ringkv.client.command.output.TerminalEscaper;
import io.ringkv.client.command.storage.Storage;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.BackupDestination;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.process.BackupJob;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The process that a node starts for a {@link BackupJob}. It connects as a server, and so needs no user. */
public final class ScheduledBackup {
    private static final Duration TIMEOUT =
            LargeValues.timeout(Duration.ofSeconds(10), Limits.VALUE_BYTES_CEILING);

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
        Thread watchdog = new Thread(ScheduledBackup::exitWithNode, "watchdog");
        watchdog.setDaemon(true);
        watchdog.start();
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

    private static void exitWithNode() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            System.exit(ExitCode.INTERRUPTED);
        }
    }

    private void run() throws IOException {
        try (Storage storage = Storage.at(job.destination(), System.getenv());
                ServerTls tls = ServerTls.forDialing(job.requiresTls(), job.secret())) {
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
        BackupCreator.Created created = new BackupCreator(storage, job.cluster(), this::log)
                .create(
                        chainAgeMax,
                        () -> new BackupSnapshot(Formats.NEWEST, nodes(tls)),
                        this::showProgress);
        String folder = created.name().toString();
        log(BackupJob.SAVED + created.manifest().atMs() + " " + storage.addressOf(folder));
        try {
            return new Retention(storage, job.cluster(), this::log)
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

    private BackupSnapshot.Nodes nodes(ServerTls tls) {
        MemberClient client = new MemberClient(
                job.secret(), tls, Limits.DEFAULT.withValueBytesMax(Limits.BLOCK_BYTES_CEILING));
        return new BackupSnapshot.Nodes() {
            @Override
            public CompletableFuture<Reply> send(Request request, @Nullable HostAndPort node) {
                HostAndPort to = Objects.requireNonNullElseGet(
                        node,
                        () -> new HostAndPort(job.node().host(), job.node().port()));
                // The first TLS handshake of this process takes seconds on a busy machine.
                MemberClient.Target target = new MemberClient.Target(
                        job.cluster(), to.host(), to.port(), TIMEOUT, TIMEOUT);
                return client.send(target, request)
                        .thenApply(reply -> node == null && reply.isError()
                                ? reply.withText("the node at " + to + " did not start the backup: "
                                        + reply.text())
                                : reply);
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    private void log(String line) {
        out.println(TerminalEscaper.escape(line));
    }
}
