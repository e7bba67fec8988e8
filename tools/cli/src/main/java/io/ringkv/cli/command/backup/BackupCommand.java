package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CrossSlotAdvice;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.storage.Storage;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.client.KvException;
import io.ringkv.model.cluster.DataKind;
import io.ringkv.model.settings.BackupDestination;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** {@code kv backup}: creates, verifies, restores, lists and schedules point-in-time backups. */
@Command(
        name = "backup",
        description = "Creates, schedules and restores point-in-time backups of all keys.",
        footer = {
            "",
            "  create    makes a folder in PATH and prints its name; writes pause briefly",
            "  verify    checks a backup and those that it needs; needs no cluster",
            "  restore   writes a backup into an empty cluster of any size, and compares",
            "            both; with --prefix or --database, only those keys into any cluster",
            "  list      shows the backups in PATH",
            "  schedule  has the servers back up to PATH, or shows their schedule",
            "Without PATH, list and --at use the schedule's destination.",
            "S3 takes its settings from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION",
            "and AWS_ENDPOINT_URL.",
            "",
            "Examples: kv backup create --incremental /backups",
            "          kv backup schedule s3://bucket/shop --every 5m --keep 14d",
            "          kv backup restore /backups/2026-12-23T01-00-00.000Z",
            "          kv backup restore --at 2026-12-23T14:05Z --prefix user:"
        })
public final class BackupCommand extends InspectCommand {
    /** The actions, in lower case as users type them. */
    private enum Action {
        create("--incremental"),
        verify("--at"),
        restore("--at --prefix --replace --users --dry-run --yes"),
        list(""),
        schedule("--every --keep --full-every --wait");

        private final String options;

        Action(String options) {
            this.options = options;
        }

        boolean takes(String option) {
            return List.of(options.split(" ", -1)).contains(option);
        }
    }

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "create|verify|restore|list|schedule",
            description = "What to do.")
    private Action action = Action.list;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "A directory or s3://bucket/prefix for backups, or one backup in it.")
    private @Nullable String path;

    @Option(
            names = "--incremental",
            description = "Stores only the changes since the cluster's last backup in PATH.")
    private boolean incremental;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Uses the last backup in PATH before this time: 2026-12-23T14:05Z, 10m for ten minutes ago, or now.")
    private @Nullable String at;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Restores only the keys with this prefix.")
    private @Nullable String prefix;

    @Option(
            names = "--replace",
            description = "Overwrites keys without asking; those that the backup lacks stay.")
    private boolean replace;

    @Option(names = "--users", description = "Restores the users as well.")
    private boolean users;

    @Option(
            names = "--dry-run",
            description = "Shows what a restore would overwrite, and writes nothing.")
    private boolean dryRun;

    @Option(
            names = "--yes",
            description = "Overwrites the keys of --prefix or --database without asking.")
    private boolean yes;

    @Mixin
    private final ScheduleOptions schedule = new ScheduleOptions();

    @Override
    public Integer call() {
        validate();
        boolean needsCluster = path == null || action != Action.verify && action != Action.list;
        return needsCluster ? super.call() : run(null);
    }

    private void validate() {
        if ("".equals(path)) {
            throw CommandException.usage("PATH is empty, which is not a directory; name one");
        }
        if (path == null && at == null && action != Action.list && action != Action.schedule) {
            throw CommandException.usage("PATH is missing; write: kv backup " + action + " PATH");
        }
        for (OptionSpec given :
                Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions()) {
            String name = given.longestName();
            List<String> takers = Stream.of(Action.values())
                    .filter(each -> each.takes(name))
                    .map(Action::name)
                    .toList();
            if (!takers.isEmpty() && !action.takes(name)) {
                throw CommandException.usage(
                        name + " applies only to " + String.join(" and ", takers)
                                + ", not to kv backup " + action + "; leave it out");
            }
        }
        if (options().namesDatabase() && action != Action.restore) {
            throw CommandException.usage(
                    "--database applies only to restore, because a backup has all databases; leave it out");
        }
        if ("".equals(prefix)) {
            throw CommandException.usage("--prefix is empty; leave it out for all keys");
        }
        if (users && !scope().isEverything()) {
            throw CommandException.usage(
                    "--users does not go with --prefix or --database, which restore only keys; leave it out");
        }
        Instant unused = limit();
        var unusedToo = schedule.changes();
    }

    private @Nullable Instant limit() {
        return at == null ? null : Times.instant("--at", at, Instant.now());
    }

    private RestoreScope scope() {
        return new RestoreScope(
                options().namesDatabase() ? options().database() : null,
                Objects.requireNonNullElse(prefix, "").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int inspect(ClusterClient cluster) {
        if (action != Action.schedule) {
            return run(cluster);
        }
        BackupDestination destination;
        try {
            destination = path == null ? null : new BackupDestination(path);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(e.getMessage() + "; correct PATH");
        }
        write(schedule.apply(cluster, destination));
        return ExitCode.OK;
    }

    private int run(@Nullable ClusterClient cluster) {
        String address = path == null ? scheduledAddress(Objects.requireNonNull(cluster)) : path;
        Map<String, String> environment = options().streams().env();
        boolean namesBackup = at == null && (action == Action.verify || action == Action.restore);
        Storage.Folder folder = namesBackup ? Storage.ofFolder(address, environment) : null;
        try (Storage storage =
                folder == null ? Storage.at(address, environment) : folder.storage()) {
            switch (action) {
                case create -> create(Objects.requireNonNull(cluster), storage);
                case list -> list(storage);
                default -> {
                    return use(folder == null ? pick(storage, cluster) : named(folder), cluster);
                }
            }
            return ExitCode.OK;
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
            throw damaged();
        }
    }

    private static String scheduledAddress(ClusterClient cluster) {
        BackupDestination destination = ScheduleOptions.fetch(cluster).destination();
        if (destination == null) {
            throw CommandException.usage(
                    "PATH is missing, and the cluster has no schedule; name a directory or s3://bucket/prefix");
        }
        return destination.text();
    }

    private void create(ClusterClient cluster, Storage storage) {
        TransferProgress transfer = new TransferProgress(options(), "saved");
        BackupCreator.Created created = new BackupCreator(
                        storage, cluster.view().clusterId(), false, transfer::print)
                .create(
                        incremental ? ChronoUnit.FOREVER.getDuration() : Duration.ZERO,
                        () -> BackupSnapshot.of(options()),
                        transfer::show);
        transfer.end(created.manifest().keys());
        try {
            Reply unused = cluster.sendChecked(Request.builder(Verb.BACKUP)
                    .argument("SAVED")
                    .argument(Long.toString(created.manifest().atMs()))
                    .build());
        } catch (KvException e) {
            warn("the backup is complete, but the status and the metrics may not show it: "
                    + e.getMessage());
        }
        printSummary(storage.addressOf(created.name().toString()), created.manifest());
    }

    private void printSummary(String address, Manifest manifest) {
        if (options().output(OutputFormat.raw) == OutputFormat.raw) {
            options().streams().out().print(address + "\n");
            return;
        }
        Report report = new Report("databases", List.of("database", "keys"))
                .field("path", address)
                .field("at", Instant.ofEpochMilli(manifest.atMs()))
                .field("keys", manifest.keys())
                .field("bytes", manifest.bytes())
                .field("held-us", manifest.heldMicros())
                .field("type", manifest.parent() == null ? "full" : "incremental");
        manifest.databases().forEach(database -> report.row(database.number(), database.keys()));
        write(report);
    }

    private void list(Storage storage) {
        try {
            write(BackupListing.list(storage, this::warn));
        } catch (IOException e) {
            throw CommandException.unreadable(storage.toString(), e);
        }
    }

    private static StoredBackup named(Storage.Folder folder) throws IOException {
        StoredBackup backup = StoredBackup.find(folder.storage(), folder.name());
        if (backup == null) {
            throw new CommandException(
                    ExitCode.FOUND_PROBLEMS,
                    folder.storage().addressOf(folder.name())
                            + " is not a complete backup: it has no " + Manifest.NAME
                            + ". List the complete ones with kv backup list, or pick one with --at");
        }
        return backup;
    }

    /** Prefers the cluster's own backups. A new cluster has none, and takes those of the one that it replaces. */
    private StoredBackup pick(Storage storage, @Nullable ClusterClient cluster) throws IOException {
        Instant limit = Objects.requireNonNull(limit());
        BackupListing users;
        try {
            users = new BackupListing(storage, this::warn);
        } catch (IOException e) {
            throw CommandException.unreadable(storage.toString(), e);
        }
        StoredBackup own =
                cluster == null ? null : users.newest(limit, cluster.view().clusterId());
        StoredBackup backup = own == null ? users.newest(limit, null) : own;
        if (backup == null) {
            throw new CommandException(
                    ExitCode.NOT_FOUND,
                    storage + " has no backup from before " + limit + "; see: kv backup list");
        }
        warn("using " + backup.address() + " of "
                + Instant.ofEpochMilli(backup.manifest().atMs())
                + (cluster != null && own == null
                        ? ", from the other cluster " + backup.manifest().cluster()
                        : ""));
        return backup;
    }

    private static CommandException damaged() {
        return new CommandException(
                ExitCode.FOUND_PROBLEMS,
                "the backup cannot be restored as it is, and nothing was written; use another backup, or another copy of this one");
    }

    /** Verifies the backup, and restores it if that is the action. */
    private int use(StoredBackup backup, @Nullable ClusterClient cluster) throws IOException {
        try (BackupChain chain = new BackupChain(backup)) {
            TransferProgress transfer = new TransferProgress(options(), "verified");
            List<String> problems = chain.problems(transfer::show);
            if (!problems.isEmpty()) {
                problems.forEach(transfer::print);
                throw damaged();
            }
            transfer.end(backup.manifest().keys());
            if (action == Action.verify) {
                printSummary(backup.address(), backup.manifest());
                return ExitCode.OK;
            }
            return scope().isEverything() && !dryRun
                    ? restoreAll(chain, Objects.requireNonNull(cluster))
                    : restoreSome(chain, Objects.requireNonNull(cluster));
        }
    }

    private int restoreSome(BackupChain backup, ClusterClient cluster) throws IOException {
        RestorePreview preview = RestorePreview.of(options(), backup, scope());
        write(preview.report());
        options().streams().out().flush();
        if (preview.selected() == 0) {
            throw new CommandException(
                    ExitCode.NOT_FOUND, "the backup has no such keys; nothing was written");
        }
        if (!dryRun) {
            new Confirmation(options().context().prompter())
                    .require(
                            yes || replace || preview.overwritten() == 0,
                            "this overwrites " + preview.overwritten() + " keys",
                            "nothing was written");
            return restore(new Restorer(options(), backup, scope()), cluster, false);
        }
        return ExitCode.OK;
    }

    private int restore(Restorer restorer, ClusterClient cluster, boolean replacesLibraries) {
        boolean isWhole = scope().isEverything();
        LeftOut leftOut = new LeftOut(this::warn, false);
        MetadataRestorer metadata =
                new MetadataRestorer(options(), cluster, restorer.metadata(), leftOut);
        long[] refused = {0};
        boolean[] isEqual = {true};
        DataKind.forEach(kind -> switch (kind) {
            case LIBRARIES -> isWhole ? () -> metadata.libraries(replacesLibraries) : DataKind.SKIP;
            case INDEXES -> () -> metadata.indexes(scope());
            case KEYS ->
                () -> {
                    refused[0] = restorer.write();
                    isEqual[0] = !isWhole || restorer.matches(this::write);
                };
            case SETTINGS -> isWhole ? metadata::settings : DataKind.SKIP;
            case USERS -> users ? () -> restorer.setUsers(cluster) : DataKind.SKIP;
        });
        if (refused[0] > 0) {
            warn("the " + refused[0] + " key(s) named above are not restored; all others are");
        } else if (!isEqual[0]) {
            warn(
                    "the cluster and the backup differ. Either something else writes to the cluster, or it had keys that the backup lacks");
            return ExitCode.FOUND_PROBLEMS;
        }
        leftOut.finish("the rest is restored");
        return refused[0] > 0 ? ExitCode.REJECTED : ExitCode.OK;
    }

    private int restoreAll(BackupChain backup, ClusterClient cluster) {
        Manifest manifest = backup.last().manifest();
        Restorer restorer = new Restorer(options(), backup, scope());
        if (!replace) {
            restorer.requireEmpty(cluster);
        }
        boolean isOwn = manifest.cluster().equals(cluster.view().clusterId());
        if (!isOwn) {
            EpochBump.raiseEpoch(cluster, manifest.epoch(), options().requestTimeout());
        }
        CrossSlotAdvice.forBackup(options(), cluster, manifest.crossSlot());
        // FLUSHALL leaves the libraries, so the cluster's own backup would conflict with them.
        return restore(restorer, cluster, replace || isOwn);
    }
}
