package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.output.Report;
import io.ringkv.model.settings.BackupDestination;
import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** The options of {@code kv backup schedule}, and what it does with them. */
final class ScheduleOptions {
    private static final Duration DEFAULT_INTERVAL = Duration.ofHours(1);
    private static final long POLL_NANOS = 250_000_000L;

    @Option(
            names = "--every",
            paramLabel = "PERIOD|off",
            description =
                    "Time between scheduled backups, from 1m (default: 1h); off leaves only SAVE and BGSAVE.")
    private @Nullable String every;

    @Option(
            names = "--keep",
            paramLabel = "PERIOD",
            description = "How long the schedule keeps backups (default: 7d).")
    private @Nullable String keep;

    @Option(
            names = "--full-every",
            paramLabel = "PERIOD",
            description =
                    "Time between the schedule's full backups; the others are incremental (default: 1d).")
    private @Nullable String fullEvery;

    @Option(names = "--wait", description = "Has the servers make a backup now, and waits for it.")
    private boolean waits;

    /** Returns the settings that the options change. */
    Map<Setting, Object> changes() {
        Map<Setting, Object> changes = new EnumMap<>(Setting.class);
        if (every != null) {
            changes.put(
                    Setting.BACKUP_INTERVAL,
                    every.equals("off") ? 0 : Times.period("--every", every).toSeconds());
        }
        if (keep != null) {
            changes.put(Setting.BACKUP_RETENTION, Times.period("--keep", keep).toSeconds());
        }
        if (fullEvery != null) {
            changes.put(
                    Setting.BACKUP_FULL_INTERVAL,
                    Times.period("--full-every", fullEvery).toSeconds());
        }
        return changes;
    }

    /**
     * Changes the schedule, and returns its state. Options that are left out keep their values.
     *
     * @param destination null to keep it
     */
    Report apply(ClusterClient cluster, @Nullable BackupDestination destination) {
        BackupSchedule before = fetch(cluster);
        Map<Setting, Object> changes = changes();
        if (destination == null && before.destination() == null && (waits || !changes.isEmpty())) {
            throw CommandException.usage(
                    "backups have no destination yet; nothing was changed. Add a PATH");
        }
        if (destination != null) {
            requireAllowed(cluster, destination);
            changes.put(Setting.BACKUP_DESTINATION, destination);
            if (before.destination() == null) {
                changes.putIfAbsent(Setting.BACKUP_INTERVAL, DEFAULT_INTERVAL.toSeconds());
            }
            if (!destination.equals(before.destination())) {
                changes.put(Setting.BACKUP_STARTED_AT, 0);
            }
        }
        if (waits || !changes.isEmpty()) {
            // One change, so that the request and a new schedule cause one backup.
            Request.Builder change = waits ? before.request() : Request.builder(Verb.SET_CONFIG);
            changes.forEach((setting, value) -> BackupSchedule.add(change, setting, value));
            Reply unused = cluster.sendChecked(change.build());
        }
        if (waits) {
            await(cluster, before.requested() + 1);
        }
        return report(cluster.sendChecked(status()));
    }

    private static Request status() {
        return Request.builder(Verb.BACKUP).argument("STATUS").build();
    }

    static BackupSchedule fetch(ClusterClient cluster) {
        return scheduleOf(cluster.sendChecked(status()));
    }

    private static BackupSchedule scheduleOf(Reply status) {
        Settings settings = Settings.NONE;
        for (Item item : status.items()) {
            Setting setting = item.word(0).equals("SETTING") ? Setting.named(item.word(1)) : null;
            settings = setting == null ? settings : settings.with(setting, item.word(2));
        }
        return settings.backups();
    }

    /** Any node may have to take over. One that is down reports the problem when it does. */
    private static void requireAllowed(ClusterClient cluster, BackupDestination destination) {
        for (Servers.Server node : Servers.up(cluster.view())) {
            List<BackupDestination> allowed =
                    cluster.sendChecked(status(), node.address()).items().stream()
                            .filter(item -> item.word(0).equals("ALLOWED"))
                            .map(item -> new BackupDestination(item.word(1)))
                            .toList();
            String refusal = destination.refusal(allowed);
            if (refusal != null) {
                throw new CommandException(
                        ExitCode.NOT_ALLOWED,
                        "on node " + node.name() + ", " + refusal + ". Nothing was changed");
            }
        }
    }

    private static void await(ClusterClient cluster, long request) {
        BackupSchedule schedule;
        do {
            LockSupport.parkNanos(POLL_NANOS);
            schedule = scheduleOf(cluster.sendChecked(status()));
        } while (schedule.isPending(request));
        if (!schedule.error().isEmpty()) {
            throw new CommandException(
                    ExitCode.FOUND_PROBLEMS,
                    "the schedule is set, but its backup has failed on " + schedule.error());
        }
    }

    private static Report report(Reply status) {
        BackupSchedule schedule = scheduleOf(status);
        BackupDestination destination = schedule.destination();
        return new Report("schedule", List.of("setting", "value"))
                .row("destination", destination == null ? "-" : destination.text())
                .row(
                        "every",
                        schedule.interval().isZero() ? "off" : Times.text(schedule.interval()))
                .row("full-every", Times.text(schedule.fullInterval()))
                .row("keep", Times.text(schedule.retention()))
                .row("runner", String.valueOf(status.field("runner")))
                .row(
                        "last-backup",
                        schedule.savedAtMs() == 0
                                ? "-"
                                : Instant.ofEpochMilli(schedule.savedAtMs()))
                .row("last-error", schedule.error().isEmpty() ? "-" : schedule.error());
    }
}
