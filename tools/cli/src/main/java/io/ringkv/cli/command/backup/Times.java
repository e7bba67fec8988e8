package io.ringkv.cli.command.backup;

import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.options.CommandException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The periods and the points in time of the options of {@code kv backup}. */
final class Times {
    private static final Pattern PERIOD = Pattern.compile("([0-9]{1,5})([smhd])");
    private static final String UNIT_NAMES = "smhd";
    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.SECONDS, ChronoUnit.MINUTES, ChronoUnit.HOURS, ChronoUnit.DAYS);

    private Times() {}

    private static @Nullable Duration parse(String text) {
        Matcher parts = PERIOD.matcher(text);
        return parts.matches()
                ? Duration.of(
                        Long.parseLong(parts.group(1)),
                        UNITS.get(UNIT_NAMES.indexOf(parts.group(2))))
                : null;
    }

    static Duration period(String option, String text) {
        Duration period = parse(text);
        if (period == null
                || period.toSeconds() < BackupSchedule.INTERVAL_SECONDS_MIN
                || period.toDays() > 24_000) {
            throw CommandException.usage(option + "=" + text
                    + " is not a period from 1m to 24000d; write 15m, 6h or 30d");
        }
        return period;
    }

    static String text(Duration period) {
        int unit = UNITS.size() - 1;
        while (period.toSeconds() % UNITS.get(unit).getDuration().toSeconds() != 0) {
            unit--;
        }
        return period.dividedBy(UNITS.get(unit).getDuration())
                + UNIT_NAMES.substring(unit, unit + 1);
    }

    /** Parses {@code now}, a period before now, or a date with a time. Without an offset, that is in this machine's time zone. */
    static Instant instant(String option, String text, Instant now) {
        Duration ago = text.equals("now") ? Duration.ZERO : parse(text);
        if (ago != null) {
            return now.minus(ago);
        }
        try {
            TemporalAccessor time = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    text.replace(' ', 'T'), ZonedDateTime::from, LocalDateTime::from);
            return time instanceof LocalDateTime local
                    ? local.atZone(ZoneId.systemDefault()).toInstant()
                    : Instant.from(time);
        } catch (DateTimeParseException e) {
            throw CommandException.usage(
                    option + "=" + text
                            + " is not a time; write 2026-12-23T14:05:00Z, 10m for ten minutes ago, or now");
        }
    }
}
