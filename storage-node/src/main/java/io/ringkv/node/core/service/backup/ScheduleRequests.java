package io.ringkv.node.core.service.backup;

import io.ringkv.model.settings.BackupDestination;
import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.cluster.coordinator.CatalogSync;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.state.SnapshotSaves;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Serves the subcommands of {@code BACKUP} that read or change the {@link BackupSchedule}, or ask for the server's RDB file. */
public final class ScheduleRequests implements Service, StatsSource {
    private static final int WAITING_MAX = 1_000;

    /** Longer than an election of the coordinators. */
    private static final long OUT_OF_TOUCH_NANOS_MAX = 30_000_000_000L;

    private final DurableView views;
    private final CatalogSync shared;
    private final ClusterClock clock;
    private final List<BackupDestination> allowed;
    private final SnapshotSaves saves;

    /** The clients that wait for a backup, by the number of their request in the schedule. */
    private final NavigableMap<Long, List<Consumer<Reply>>> waiting = new TreeMap<>();

    /** The clients that wait for the RDB file, by the number of their save. */
    private final NavigableMap<Long, List<Consumer<Reply>>> waitingForFile = new TreeMap<>();

    /** When the settings here were last known to be those of the coordinators. */
    private long inTouchAt;

    /** The last backup that was reported here. The settings may not have it yet. */
    private long savedAtMs;

    public ScheduleRequests(
            DurableView views,
            CatalogSync shared,
            ClusterClock clock,
            List<BackupDestination> allowed,
            SnapshotSaves saves) {
        this.saves = saves;
        this.views = views;
        this.shared = shared;
        this.clock = clock;
        this.allowed = allowed;
    }

    private BackupSchedule schedule() {
        return shared.catalog().settings().backups();
    }

    private static String subcommand(Request backup) {
        return backup.argument(0).toUpperCase(Locale.ROOT);
    }

    public void request(long now, Request request, Consumer<Reply> respond) {
        switch (subcommand(request)) {
            case "SAVED" -> saved(clock.millis(now), request, respond);
            case "START", "RUN" -> save(request, respond);
            default -> respond.accept(status());
        }
    }

    /** With {@code FILE}, the server's RDB file takes the place of a backup that has no destination. */
    private void save(Request request, Consumer<Reply> respond) {
        boolean waits = subcommand(request).equals("RUN");
        if (request.argumentCount() == 1
                || !request.argument(1).equalsIgnoreCase("FILE")
                || !saves.isEnabled()) {
            backUp(waits, respond);
        } else if (schedule().destination() == null) {
            writeFile(waits, respond);
        } else {
            backUp(waits, reply -> {
                if (reply.isOk()) {
                    writeFile(waits, respond);
                } else {
                    respond.accept(reply);
                }
            });
        }
    }

    private void backUp(boolean waits, Consumer<Reply> respond) {
        // Only a backup that starts from now on may answer the request.
        // Another node may have taken the next number for a backup that is running already.
        // Repeating the last number changes nothing, but brings the settings here up to date.
        ask(schedule().requested(), respond, () -> {
            long number = schedule().requested() + 1;
            ask(number, respond, () -> await(waits, waiting, number, respond));
        });
    }

    private void writeFile(boolean waits, Consumer<Reply> respond) {
        await(waits, waitingForFile, saves.request(), respond);
    }

    private void saved(long nowMs, Request request, Consumer<Reply> respond) {
        String atMs = request.argumentCount() > 1 ? request.argument(1) : Long.toString(nowMs);
        if (!atMs.matches("[0-9]{1,18}")) {
            respond.accept(Reply.error(
                    ErrorCode.BAD_ARGUMENT, "SAVED takes a time in milliseconds since 1970"));
            return;
        }
        savedAtMs = Math.min(nowMs, Long.parseLong(atMs));
        if (savedAtMs <= schedule().savedAtMs()) {
            respond.accept(Reply.ok());
        } else {
            shared.change(
                    BackupSchedule.add(
                                    Request.builder(Verb.SET_CONFIG),
                                    Setting.BACKUP_SAVED_AT,
                                    savedAtMs)
                            .build(),
                    respond);
        }
    }

    private void ask(long number, Consumer<Reply> onError, Runnable next) {
        shared.change(BackupSchedule.request(number).build(), reply -> {
            if (reply.isOk() && reply.longField("users", 0) <= shared.catalog().version()) {
                next.run();
            } else {
                onError.accept(Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "the request for a backup was not confirmed; see kv status, and try again. The cause: "
                                + (reply.isOk() ? "this node is declared down" : reply.text())));
            }
        });
    }

    private static void await(
            boolean waits,
            NavigableMap<Long, List<Consumer<Reply>>> clients,
            long number,
            Consumer<Reply> respond) {
        if (!waits) {
            respond.accept(Reply.ok());
        } else if (clients.values().stream().mapToInt(List::size).sum() >= WAITING_MAX) {
            respond.accept(
                    Reply.error(
                            ErrorCode.OVERLOADED,
                            "a backup will be made, but too many clients wait for one; watch LASTSAVE instead"));
        } else {
            clients.computeIfAbsent(number, any -> new ArrayList<>()).add(respond);
        }
    }

    /** Replies to the clients whose backups have ended. */
    @Override
    public void tick(long now) {
        while (!waitingForFile.isEmpty() && saves.hasEnded(waitingForFile.firstKey())) {
            String error = saves.error();
            Reply outcome = error.isEmpty()
                    ? Reply.ok()
                    : Reply.error(ErrorCode.COMMAND_FAILED, "ERR " + error);
            waitingForFile.pollFirstEntry().getValue().forEach(respond -> respond.accept(outcome));
        }
        if (waiting.isEmpty() || shared.isCurrent()) {
            inTouchAt = now;
        }
        while (!waiting.isEmpty()) {
            Reply outcome = outcome(now, waiting.firstKey());
            if (outcome == null) {
                return;
            }
            waiting.pollFirstEntry().getValue().forEach(respond -> respond.accept(outcome));
        }
    }

    /** Returns null while the client must wait. */
    private @Nullable Reply outcome(long now, long number) {
        if (!schedule().isPending(number)) {
            String error = schedule().error();
            return error.isEmpty()
                    ? Reply.ok()
                    : Reply.error(
                            ErrorCode.COMMAND_FAILED, "ERR the backup has failed on " + error);
        }
        return now - inTouchAt <= OUT_OF_TOUCH_NANOS_MAX
                ? null
                : Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "this node cannot reach a coordinator, and so cannot tell whether the backup is complete; see kv status, and try again");
    }

    /** Lists the settings of the backups, and the destinations that this node allows. */
    private Reply status() {
        List<Item> items = new ArrayList<>();
        schedule().settings().values().forEach((setting, value) -> {
            if (setting.concernsBackups()) {
                items.add(Item.of("SETTING", setting.toString(), value));
            }
        });
        allowed.forEach(destination -> items.add(Item.of("ALLOWED", destination.text())));
        return Reply.ok()
                .withItems(items)
                .with(
                        "runner",
                        Objects.requireNonNullElse(BackupSchedule.runner(views.view()), "-"));
    }

    /** Returns the error for a {@code SET_CONFIG} with a destination that this node does not allow; otherwise null. */
    public @Nullable Reply refusal(Request change) {
        try {
            BackupDestination named = Settings.NONE.with(change).backups().destination();
            String refusal = named == null ? null : named.refusal(allowed);
            return refusal == null
                    ? null
                    : Reply.error(ErrorCode.BAD_ARGUMENT, refusal + ". Nothing was changed");
        } catch (IllegalArgumentException e) {
            return Reply.error(ErrorCode.BAD_ARGUMENT, e.getMessage() + "; nothing was changed");
        }
    }

    public Reply addedTo(long now, Reply status) {
        return schedule().addedTo(status, clock.millis(now));
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count(
                        "backup-saved-at-ms", Math.max(savedAtMs, schedule().savedAtMs())))
                .withItem(StatsSource.count(
                        "backup-interval-s", schedule().interval().toSeconds()))
                .withItem(StatsSource.count("backup-failed", schedule().error().isEmpty() ? 0 : 1));
    }
}
