package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.storage.Storage;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/**
 * The name of a backup's folder. An incremental backup also names the full one that its chain starts with, so that one listing
 * shows which backups belong together.
 *
 * @param started by the clock of the machine that made it
 * @param chain when the full backup started
 */
record BackupName(Instant started, Instant chain) {
    private static final String SEPARATOR = "_on_";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH-mm-ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Returns null for any other name. A folder may have the suffix of an incomplete backup. */
    static @Nullable BackupName parse(String folder) {
        String[] times = folder.replace(Storage.UNPUBLISHED, "").split(SEPARATOR, 2);
        try {
            return new BackupName(
                    TIME.parse(times[0], Instant::from),
                    TIME.parse(times[times.length - 1], Instant::from));
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    @Override
    public String toString() {
        return TIME.format(started) + (started.equals(chain) ? "" : SEPARATOR + TIME.format(chain));
    }
}
