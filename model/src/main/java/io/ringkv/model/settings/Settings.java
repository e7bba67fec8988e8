package io.ringkv.model.settings;

import io.ringkv.model.message.KeyEvents;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The values of the settings that have been set, each as {@link Setting#parse} returns it. Immutable. */
public record Settings(Map<Setting, String> values) {
    public static final Settings NONE = new Settings(new EnumMap<>(Setting.class));

    /** The section of {@code INFO} that lists the settings. */
    public static final String SECTION = "config";

    public Settings {
        values = Collections.unmodifiableMap(new EnumMap<>(values));
    }

    /** Returns the value, or the default; null if that depends on the node. */
    public @Nullable String find(Setting setting) {
        if (values.containsKey(setting)) {
            return values.get(setting);
        }
        // Before format 6, relaxed was the default, and was not stored.
        return setting == Setting.CROSS_SLOT
                ? CrossSlot.RELAXED.toString()
                : setting.defaultValue();
    }

    /** The setting must have a value or a default. */
    public long number(Setting setting) {
        return Long.parseLong(Objects.requireNonNull(find(setting)));
    }

    public CrossSlot crossSlot() {
        return CrossSlot.parse(Objects.requireNonNull(find(Setting.CROSS_SLOT)));
    }

    public boolean isStrict() {
        return crossSlot() == CrossSlot.STRICT;
    }

    /** Returns the id of the server that is loading the files of Redis; empty if none is. */
    public String loadingServer() {
        return Objects.requireNonNull(find(Setting.INITIAL_LOAD));
    }

    public boolean isLoading() {
        return values.containsKey(Setting.INITIAL_LOAD);
    }

    /** Adds a note to a status while clients are refused. */
    public Reply addedTo(Reply status) {
        return isLoading()
                ? status.withItem(
                        Item.of("NOTE")
                                .withText(
                                        "clients get LOADING until " + loadingServer()
                                                + " has loaded the files of Redis; it must run with Redis' configuration, and its log shows the progress"))
                : status;
    }

    /** Leaves out the schedule, which a second cluster must not take over, and cross-slot, which the manifest has. */
    public Settings forBackup() {
        Map<Setting, String> saved = new EnumMap<>(Setting.class);
        saved.putAll(values);
        saved.keySet()
                .removeIf(setting -> !setting.isListed() && setting != Setting.EXPLICIT_RULES
                        || setting.concernsBackups()
                        || setting == Setting.CROSS_SLOT);
        return new Settings(saved);
    }

    public BackupSchedule backups() {
        return new BackupSchedule(this);
    }

    /** Whether a {@code SET_CONFIG} request names a setting of the backups. */
    public static boolean concernsBackups(Request change) {
        return IntStream.iterate(0, i -> i < change.argumentCount(), i -> i + 2)
                .mapToObj(i -> Setting.named(change.argument(i)))
                .anyMatch(setting -> setting != null && setting.concernsBackups());
    }

    public KeyEvents keyEvents() {
        return KeyEvents.parse(values.getOrDefault(Setting.NOTIFY_KEYSPACE_EVENTS, ""));
    }

    /**
     * @param text null for the default
     * @throws IllegalArgumentException if the value is invalid
     */
    public Settings with(Setting setting, @Nullable String text) {
        Map<Setting, String> next = new EnumMap<>(Setting.class);
        next.putAll(values);
        String value = text == null ? setting.defaultValue() : setting.parse(text);
        if (value == null
                || value.equals(setting.defaultValue()) && setting != Setting.CROSS_SLOT) {
            next.remove(setting);
        } else {
            next.put(setting, value);
        }
        return new Settings(next);
    }

    /** Gives the setting this value unless it has one. */
    public Settings orElse(Setting setting, Object value) {
        return values.containsKey(setting) ? this : with(setting, value.toString());
    }

    /**
     * Applies a {@code SET_CONFIG} request: names with their values, or one name that gets its default.
     *
     * @throws IllegalArgumentException with a message for the client
     */
    public Settings with(Request change) {
        int count = change.argumentCount();
        if (count > 1 && count % 2 != 0) {
            throw new IllegalArgumentException(change.argument(count - 1) + " has no value");
        }
        Settings next = this;
        for (int i = 0; i < count; i += 2) {
            Setting setting = Setting.named(change.argument(i));
            if (setting == null || setting == Setting.EXPLICIT_RULES) {
                String name = change.argument(i);
                throw new IllegalArgumentException("there is no setting " + name + "; "
                        + (RedisParameter.exists(name)
                                ? RedisParameter.equivalentOf(name)
                                : "kv config lists them"));
            }
            try {
                next = next.with(setting, count == 1 ? null : change.argument(i + 1));
                if (count > 1
                        && setting.neverDecreases()
                        && next.number(setting) < number(setting)) {
                    next = next.with(setting, find(setting));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(setting + ": " + e.getMessage(), e);
            }
        }
        return next;
    }

    /** Returns the first format whose members can read these settings. */
    public int format() {
        return values.keySet().stream()
                .mapToInt(Setting::format)
                .reduce(Formats.PREVIOUS, Math::max);
    }
}
