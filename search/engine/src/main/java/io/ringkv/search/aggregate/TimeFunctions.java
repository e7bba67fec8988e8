package io.ringkv.search.aggregate;

import org.jspecify.annotations.Nullable;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.function.ToLongFunction;

/** The functions on Unix times in seconds. All are in UTC, and return null for what is not a time. */
final class TimeFunctions {
    /** The years -9999 to 9999. */
    private static final double SECONDS_MIN = -377_705_116_800.0;

    private static final double SECONDS_MAX = 253_402_300_799.0;
    private static final int DEFAULT_YEAR = 1900;
    private static final int HOURS_PER_HALF_DAY = 12;

    private TimeFunctions() {}

    private static @Nullable ZonedDateTime timeOf(double seconds) {
        return seconds >= SECONDS_MIN && seconds <= SECONDS_MAX
                ? Instant.ofEpochSecond((long) seconds).atZone(ZoneOffset.UTC)
                : null;
    }

    /** As in Redis, a negative time has no parts. */
    static Value part(Value seconds, ToLongFunction<ZonedDateTime> part) {
        ZonedDateTime time = seconds.asNumber() < 0 ? null : timeOf(seconds.asNumber());
        return time == null ? Value.NULL : Value.of((double) part.applyAsLong(time));
    }

    static Value format(Call call) {
        ZonedDateTime time = timeOf(call.get(0).asNumber());
        DateTimeFormatter format =
                TimeFormat.forPrinting(call.stringOr(1, "%FT%TZ"), call.evaluator());
        String text = time == null ? "" : format.format(time);
        return text.isEmpty() ? Value.NULL : call.evaluator().string(text);
    }

    /** Like {@code strptime}, it ignores what follows the time. */
    static Value parse(Call call) {
        String text = call.string(0);
        DateTimeFormatter format = TimeFormat.forParsing(call.string(1), call.evaluator());
        try {
            TemporalAccessor fields = format.parseUnresolved(text, new ParsePosition(0));
            return fields == null ? Value.NULL : Value.of((double) secondsOf(fields));
        } catch (DateTimeException outOfRange) {
            return Value.NULL;
        }
    }

    private static long secondsOf(TemporalAccessor fields) {
        if (fields.isSupported(ChronoField.INSTANT_SECONDS)) {
            return fields.getLong(ChronoField.INSTANT_SECONDS);
        }
        int year = get(fields, ChronoField.YEAR, DEFAULT_YEAR);
        LocalDate date = fields.isSupported(ChronoField.DAY_OF_YEAR)
                ? LocalDate.ofYearDay(year, get(fields, ChronoField.DAY_OF_YEAR, 1))
                : LocalDate.of(
                        year,
                        get(fields, ChronoField.MONTH_OF_YEAR, 1),
                        get(fields, ChronoField.DAY_OF_MONTH, 1));
        int clockHour = get(fields, ChronoField.CLOCK_HOUR_OF_AMPM, 0) % HOURS_PER_HALF_DAY
                + HOURS_PER_HALF_DAY * get(fields, ChronoField.AMPM_OF_DAY, 0);
        return date.atTime(
                        get(fields, ChronoField.HOUR_OF_DAY, clockHour),
                        get(fields, ChronoField.MINUTE_OF_HOUR, 0),
                        get(fields, ChronoField.SECOND_OF_MINUTE, 0))
                .toEpochSecond(
                        ZoneOffset.ofTotalSeconds(get(fields, ChronoField.OFFSET_SECONDS, 0)));
    }

    private static int get(TemporalAccessor fields, ChronoField field, int otherwise) {
        return fields.isSupported(field)
                ? field.checkValidIntValue(fields.getLong(field))
                : otherwise;
    }
}
