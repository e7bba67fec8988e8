package io.ringkv.model.access.upgrade;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Formats;

/** Keeps the backups of a {@code kv} that is upgraded after its servers working. It fails on a setting that it does not know. */
public final class OlderBackups {
    private OlderBackups() {}

    /** @param format the newest that the client knows */
    public static Catalog readableIn(long format, Catalog saved) {
        Setting kept = Setting.NOTIFY_KEYSPACE_EVENTS;
        return format >= Formats.SAFE_DEFAULTS
                ? saved
                : saved.with(Settings.NONE.with(kept, saved.settings().find(kept)));
    }
}
