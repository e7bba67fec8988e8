package io.ringkv.node.core.service.backup;

import io.ringkv.node.core.cluster.coordinator.UserSync;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.BackupDestination;
import io.ringkv.protocol.access.BackupSchedule;
import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.access.Settings;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;

/** Serves the subcommands of {@code BACKUP} that read or change the {@link BackupSchedule}. */
public final class ScheduleRequests implements StatsSource {
    private final DurableView views;
    private final UserSync shared;
    private final ClusterClock clock;
    private final List<BackupDestination> allowed;

    /** The last backup that was reported here. Before format 4, the settings cannot hold it. */
    private long savedAtMs;

    public ScheduleRequests(
            DurableView views,
            UserSync shared,
            ClusterClock clock,
            List<BackupDestination> allowed) {
        this.views = views;
        this.shared = shared;
        this.clock = clock;
        this.allowed = allowed;
    }

    private BackupSchedule schedule() {
        return shared.users().settings().backups();
    }

    public static boolean serves(Request backup) {
        return !backup.has(Option.FORWARDED)
                && List.of("SAVED", "START", "STATUS").contains(subcommand(backup));
    }

    private static String subcommand(Request backup) {
        return backup.argument(0).toUpperCase(Locale.ROOT);
    }

    public void request(long now, Request request, Consumer<Reply> respond) {
        switch (subcommand(request)) {
            case "SAVED" -> saved(clock.millis(now), request, respond);
            case "START" -> start(respond);
            default -> respond.accept(status());
        }
    }

    private void saved(long nowMs, Request request, Consumer<Reply> respond) {
        String atMs = request.argumentCount() > 1 ? request.argument(1) : Long.toString(nowMs);
        if (!atMs.matches("[0-9]{1,18}")) {
            respond.accept(Reply.error(
                    ErrorCode.BAD_ARGUMENT, "SAVED takes a time in milliseconds since 1970"));
            return;
        }
        savedAtMs = Math.min(nowMs, Long.parseLong(atMs));
        if (views.view().format() < Formats.SETTINGS || savedAtMs <= schedule().savedAtMs()) {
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

    private void start(Consumer<Reply> respond) {
        if (schedule().destination() == null) {
            respond.accept(
                    Reply.error(
                            ErrorCode.BAD_ARGUMENT,
                            "backups have no destination; nothing was started. Set one with: kv backup schedule"));
        } else {
            shared.change(schedule().request().build(), respond);
        }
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
