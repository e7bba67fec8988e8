package io.ringkv.model.settings;

import io.ringkv.hashing.Shards;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The cluster's backup schedule and its progress. Both are settings, so that every server has them, also after a restart. */
public record BackupSchedule(Settings settings) {
    public static final long INTERVAL_SECONDS_MIN = 60;

    private static final int ERROR_CHARS_MAX = 500;

    /** Whether a {@code BACKUP} request is for the schedule. All others can return keys. */
    public static boolean isControlledBy(Request backup) {
        return !backup.has(Option.FORWARDED)
                && List.of("RUN", "SAVED", "START", "STATUS")
                        .contains(backup.argument(0).toUpperCase(Locale.ROOT));
    }

    /** Returns null if none has been set. A requested backup then goes into the runner's data directory. */
    public @Nullable BackupDestination destination() {
        String text = text(Setting.BACKUP_DESTINATION);
        return text.isEmpty() ? null : new BackupDestination(text);
    }

    private String text(Setting setting) {
        return Objects.requireNonNull(settings.find(setting));
    }

    /** Returns {@link Duration#ZERO} if backups are made only on request. */
    public Duration interval() {
        return destination() == null
                ? Duration.ZERO
                : Duration.ofSeconds(settings.number(Setting.BACKUP_INTERVAL));
    }

    public Duration fullInterval() {
        return Duration.ofSeconds(settings.number(Setting.BACKUP_FULL_INTERVAL));
    }

    public Duration retention() {
        return Duration.ofSeconds(settings.number(Setting.BACKUP_RETENTION));
    }

    /** Returns the time of the newest complete backup, scheduled or manual; 0 if there is none. */
    public long savedAtMs() {
        return settings.number(Setting.BACKUP_SAVED_AT);
    }

    /** Returns the number of the newest request for a backup. */
    public long requested() {
        // Resetting the setting must not make new requests look answered.
        return Math.max(
                settings.number(Setting.BACKUP_REQUESTED),
                settings.number(Setting.BACKUP_ANSWERED));
    }

    /** Whether the request of this number has not yet ended in a backup or an error. */
    public boolean isPending(long request) {
        return settings.number(Setting.BACKUP_ANSWERED) < request;
    }

    public boolean hasPendingRequest() {
        return isPending(requested());
    }

    /** Returns why the servers' last attempt has failed; empty if it has not. */
    public String error() {
        return new String(
                Base64.getDecoder().decode(text(Setting.BACKUP_ERROR)), StandardCharsets.UTF_8);
    }

    /** Intervals are counted from 1970, so that hourly backups start on the hour. */
    public boolean isDue(long nowMs) {
        long intervalMs = interval().toMillis();
        return intervalMs > 0
                && nowMs / intervalMs != settings.number(Setting.BACKUP_STARTED_AT) / intervalMs;
    }

    /** Returns the node that makes the backups; null if none is up. */
    public static @Nullable String runner(View view) {
        return view.members().stream()
                .filter(Member::isUp)
                .map(member -> Shards.nodeOf(member.id()))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Returns the change that asks for a backup now. */
    public Request.Builder request() {
        return request(requested() + 1);
    }

    public static Request.Builder request(long number) {
        return add(Request.builder(Verb.SET_CONFIG), Setting.BACKUP_REQUESTED, number);
    }

    /**
     * Returns the change that records an attempt of the runner.
     *
     * @param answered the value of {@link #requested} when it started
     * @param savedAtMs 0 if it has made no backup
     * @param error empty if there was none
     */
    public Request outcome(long answered, long startedAtMs, long savedAtMs, String error) {
        Request.Builder change = Request.builder(Verb.SET_CONFIG);
        add(change, Setting.BACKUP_ANSWERED, answered);
        String shortened = error.substring(0, Math.min(error.length(), ERROR_CHARS_MAX));
        add(
                change,
                Setting.BACKUP_ERROR,
                Base64.getEncoder().encodeToString(shortened.getBytes(StandardCharsets.UTF_8)));
        add(change, Setting.BACKUP_SAVED_AT, Math.max(savedAtMs, savedAtMs()));
        if (savedAtMs > 0) {
            add(change, Setting.BACKUP_STARTED_AT, startedAtMs);
        }
        return change.build();
    }

    public static Request.Builder add(Request.Builder change, Setting setting, Object value) {
        return change.argument(setting.toString()).argument(value.toString());
    }

    /** Adds the age of the last backup to a status. That needs no login, so it names neither destination nor error. */
    public Reply addedTo(Reply status, long nowMs) {
        if (savedAtMs() == 0 && destination() == null) {
            return status;
        }
        Duration age = Duration.ofMillis(Math.max(0, nowMs - savedAtMs()));
        String note = (savedAtMs() == 0
                        ? "there is no backup yet"
                        : "the last good backup is " + rounded(age) + " old")
                + (error().isEmpty()
                        ? ""
                        : "; the last attempt has failed, see: kv backup schedule");
        Reply noted = status.withItem(Item.of("NOTE").withText(note));
        return savedAtMs() == 0 ? noted : noted.with("backup-age-s", age.toSeconds());
    }

    private static String rounded(Duration age) {
        if (age.toMinutes() < 2) {
            return age.toSeconds() + " s";
        }
        if (age.toHours() < 2) {
            return age.toMinutes() + " min";
        }
        return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " days";
    }
}
