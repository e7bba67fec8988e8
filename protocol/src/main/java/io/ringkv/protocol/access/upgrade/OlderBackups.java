package io.ringkv.protocol.access.upgrade;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.access.Settings;
import io.ringkv.protocol.access.Users;

/** Keeps the backups of a {@code kv} that is upgraded after its servers working. It fails on a setting that it does not know. */
public final class OlderBackups {
    private OlderBackups() {}

    /** @param format the newest that the client knows */
    public static Users readableIn(long format, Users saved) {
        Setting kept = Setting.NOTIFY_KEYSPACE_EVENTS;
        return format >= Formats.SAFE_DEFAULTS
                ? saved
                : saved.with(Settings.NONE.with(kept, saved.settings().find(kept)));
    }
}
