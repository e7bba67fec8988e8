package io.ringkv.client.command.backup;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.InspectCommand;
import io.ringkv.client.command.invocation.InterruptHook;
import io.ringkv.client.command.invocation.TransferProgress;
import io.ringkv.client.command.output.OutputFormat;
import io.ringkv.client.command.output.Report;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.runtime.process.FileProblem;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** {@code kv backup}: creates, verifies, restores and lists point-in-time backups. */
@Command(
        name = "backup",
        description = "Creates and restores point-in-time backups of all keys.",
        footer = {
            "",
            "  create   makes a folder in PATH and prints its name; writes pause briefly",
            "  verify   compares a backup with its checksums; needs no cluster",
            "  restore  writes a backup into an empty cluster of any size, and compares both",
            "  list     shows the backups in PATH",
            "",
            "Examples: kv backup create /backups",
            "          kv backup restore /backups/2026-12-23T01-00-00.000Z"
        })
public final class BackupCommand extends InspectCommand {
    /** The actions, in lower case as users type them. */
    private enum Action {
        create,
        verify,
        restore,
        list
    }

    @Parameters(index = "0", paramLabel = "create|verify|restore|list", description = "What to do.")
    private Action action = Action.list;

    @Parameters(
            index = "1",
            paramLabel = "PATH",
            description = "The directory for backups, or one backup in it.")
    private String path = "";

    @Option(
            names = "--replace",
            description =
                    "Restores into a cluster that has keys; those that the backup lacks stay.")
    private boolean replace;

    @Option(names = "--users", description = "Restores the users as well.")
    private boolean users;

    @Override
    public Integer call() {
        if (path.isEmpty()) {
            throw usage("PATH is empty, which is not a directory; name one");
        }
        if (action != Action.restore && (replace || users)) {
            throw usage(
                    (replace ? "--replace" : "--users") + " applies only to restore, and kv backup "
                            + action + " restores nothing; leave it out");
        }
        return switch (action) {
            case create, restore -> super.call();
            case verify -> verify();
            case list -> list();
        };
    }

    private static CommandException usage(String what) {
        return new CommandException(ExitCode.USAGE, what);
    }

    @Override
    public int inspect(Cluster cluster) {
        return action == Action.create ? create(cluster) : restore(cluster);
    }

    private int create(Cluster cluster) {
        TransferProgress transfer = new TransferProgress(options(), "saved");
        // Create the folder first, so that writes are paused only if the backup can be stored.
        try (BackupWriter backup = new BackupWriter(Path.of(path), this::warn);
                InterruptHook interruption = new InterruptHook(() -> interrupted(backup));
                BackupSnapshot snapshot = new BackupSnapshot(options())) {
            Objects.requireNonNull(interruption);
            snapshot.forEach((database, strings, parts) -> {
                backup.add(database, strings, parts);
                transfer.show(backup.keys());
            });
            Manifest manifest =
                    backup.finish(snapshot.beginReply(), cluster.view().clusterId());
            transfer.end(manifest.keys());
            snapshot.reportSaved(this::warn);
            printSummary(backup.path(), manifest);
            return ExitCode.OK;
        }
    }

    private void interrupted(BackupWriter backup) {
        backup.close();
        if (!backup.isComplete()) {
            warn("interrupted; there is no new backup");
        }
    }

    private void printSummary(Path folder, Manifest manifest) {
        OutputFormat format = options().output(OutputFormat.raw);
        if (format == OutputFormat.raw) {
            options().streams().out().print(folder + "\n");
            return;
        }
        Report report = new Report("databases", List.of("database", "keys"))
                .field("path", folder)
                .field("at", Instant.ofEpochMilli(manifest.atMs()))
                .field("keys", manifest.keys())
                .field("bytes", manifest.bytes())
                .field("held-us", manifest.heldMicros());
        manifest.databases().forEach(database -> report.row(database.number(), database.keys()));
        write(report);
    }

    private Manifest manifest(Path folder) {
        try {
            return Manifest.read(folder);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.FOUND_PROBLEMS,
                    folder + " is not a complete backup: " + Manifest.NAME + ": "
                            + FileProblem.why(e) + ". List the complete ones with: kv backup list");
        }
    }

    private BackupFiles verifiedFiles(Path folder, Manifest manifest) {
        BackupFiles files = new BackupFiles(folder, manifest);
        List<String> problems = files.problems();
        problems.forEach(this::warn);
        if (!problems.isEmpty()) {
            throw new CommandException(
                    ExitCode.FOUND_PROBLEMS,
                    folder
                            + " cannot be restored as it is; use another backup, or another copy of this one");
        }
        return files;
    }

    private int verify() {
        Path folder = Path.of(path);
        Manifest manifest = manifest(folder);
        BackupFiles unused = verifiedFiles(folder, manifest);
        printSummary(folder, manifest);
        return ExitCode.OK;
    }

    private int restore(Cluster cluster) {
        Path folder = Path.of(path);
        Manifest manifest = manifest(folder);
        Restorer restorer = new Restorer(options(), folder, verifiedFiles(folder, manifest));
        if (!replace) {
            restorer.requireEmpty(cluster);
        }
        if (!manifest.cluster().equals(cluster.view().clusterId())) {
            EpochBump.raiseEpoch(cluster, manifest.epoch(), options().requestTimeout());
        }
        restorer.setLibrariesAndSettings(cluster, manifest, replace);
        restorer.write();
        boolean isEqual = restorer.matches(this::write);
        // Restore the users last, because that may revoke this command's own permissions.
        if (users) {
            restorer.setUsers(cluster);
        }
        if (!isEqual) {
            warn(
                    "the cluster and the backup differ. Either something else writes to the cluster, or it had"
                            + " keys that the backup lacks");
            return ExitCode.FOUND_PROBLEMS;
        }
        return ExitCode.OK;
    }

    private int list() {
        Report report = new Report("backups", List.of("backup", "at", "keys", "bytes", "complete"));
        List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(Path.of(path), Files::isDirectory)) {
            entries.forEach(folders::add);
        } catch (IOException e) {
            throw usage(path + " cannot be read: " + FileProblem.why(e) + "; check the path");
        }
        folders.sort(null);
        for (Path folder : folders) {
            String name = String.valueOf(folder.getFileName());
            if (name.endsWith(BackupWriter.PARTIAL)) {
                report.row(name, "-", 0, 0, false);
            } else if (Files.exists(folder.resolve(Manifest.NAME))) {
                row(report, name, folder);
            }
        }
        write(report);
        return ExitCode.OK;
    }

    private void row(Report report, String name, Path folder) {
        try {
            Manifest manifest = Manifest.read(folder);
            List<String> missing = new BackupFiles(folder, manifest).missingOrWrongSize();
            missing.forEach(problem -> warn(name + ": " + problem));
            report.row(
                    name,
                    Instant.ofEpochMilli(manifest.atMs()),
                    manifest.keys(),
                    manifest.bytes(),
                    missing.isEmpty());
        } catch (IOException e) {
            warn(name + ": " + Manifest.NAME + ": " + FileProblem.why(e));
            report.row(name, "-", 0, 0, false);
        }
    }
}
