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
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The process that a node starts for a {@link BackupJob}. It connects as a server, and so needs no user. */
public final class ScheduledBackup {
    private static final Duration TIMEOUT =
            LargeValues.timeout(Duration.ofSeconds(10), Limits.VALUE_BYTES_CEILING);

    private final BackupJob job;
    private final PrintStream out;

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
            // A chain can be deleted only when it has ended.
            Duration chainAgeMax = Collections.min(List.of(job.fullInterval(), job.retention()));
            BackupCreator.Created created = new BackupCreator(storage, job.cluster(), this::log)
                    .create(
                            chainAgeMax,
                            () -> new BackupSnapshot(Formats.NEWEST, nodes(tls)),
                            keys -> {});
            log(BackupJob.SAVED + created.manifest().atMs() + " "
                    + storage.addressOf(created.name().toString()));
            try {
                new Retention(storage, job.cluster(), this::log)
                        .apply(created.name(), job.retention());
            } catch (CommandException | IOException e) {
                throw new IOException(
                        "the backup is complete, but old ones cannot be deleted: " + e.getMessage(),
                        e);
            }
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
                return client.send(
                        new MemberClient.Target(job.cluster(), to.host(), to.port(), TIMEOUT),
                        request);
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
