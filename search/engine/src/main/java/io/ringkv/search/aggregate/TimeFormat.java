package io.ringkv.search.aggregate;

import io.ringkv.search.query.SearchException;
import io.ringkv.search.schema.Words;

import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.Locale;

/** Translates the formats of {@code strftime} and {@code strptime}, in the C locale. */
final class TimeFormat {
    static final int BYTES_MAX = 256;

    /** The first year that two digits stand for. */
    private static final int CENTURY_START = 1969;

    private static final int STEPS_PER_BYTE = 4;

    private final DateTimeFormatterBuilder builder =
            new DateTimeFormatterBuilder().parseCaseInsensitive();
    private final boolean isForParsing;

    private TimeFormat(boolean isForParsing) {
        this.isForParsing = isForParsing;
    }

    static DateTimeFormatter forPrinting(String format, Evaluator evaluator) {
        return new TimeFormat(false).translate(format, evaluator);
    }

    static DateTimeFormatter forParsing(String format, Evaluator evaluator) {
        return new TimeFormat(true).translate(format, evaluator);
    }

    private DateTimeFormatter translate(String format, Evaluator evaluator) {
        if (format.length() > BYTES_MAX) {
            throw new SearchException("ERR a time format may have at most " + BYTES_MAX + " bytes");
        }
        evaluator.spend((long) STEPS_PER_BYTE * format.length());
        return append(format).toFormatter(Locale.US);
    }

    private DateTimeFormatterBuilder append(String format) {
        for (int i = 0; i < format.length(); i++) {
            if (format.charAt(i) == '%' && i + 1 < format.length()) {
                appendDirective(format.charAt(++i));
            } else {
                builder.appendLiteral(format.charAt(i));
            }
        }
        return builder;
    }

    private void appendDirective(char directive) {
        switch (directive) {
            case 'Y' -> builder.appendValue(ChronoField.YEAR, 1, 4, SignStyle.NORMAL);
            case 'y' -> builder.appendValueReduced(ChronoField.YEAR, 2, 2, CENTURY_START);
            case 'm' -> number(ChronoField.MONTH_OF_YEAR, 2, '0');
            case 'd' -> number(ChronoField.DAY_OF_MONTH, 2, '0');
            case 'e' -> number(ChronoField.DAY_OF_MONTH, 2, ' ');
            case 'j' -> number(ChronoField.DAY_OF_YEAR, 3, '0');
            case 'H' -> number(ChronoField.HOUR_OF_DAY, 2, '0');
            case 'k' -> number(ChronoField.HOUR_OF_DAY, 2, ' ');
            case 'I' -> number(ChronoField.CLOCK_HOUR_OF_AMPM, 2, '0');
            case 'l' -> number(ChronoField.CLOCK_HOUR_OF_AMPM, 2, ' ');
            case 'M' -> number(ChronoField.MINUTE_OF_HOUR, 2, '0');
            case 'S' -> number(ChronoField.SECOND_OF_MINUTE, 2, '0');
            case 'u' -> number(ChronoField.DAY_OF_WEEK, 1, '0');
            case 'V' -> number(IsoFields.WEEK_OF_WEEK_BASED_YEAR, 2, '0');
            case 'G' -> builder.appendValue(IsoFields.WEEK_BASED_YEAR);
            case 's' -> builder.appendValue(ChronoField.INSTANT_SECONDS);
            case 'a' -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.SHORT);
            case 'A' -> builder.appendText(ChronoField.DAY_OF_WEEK, TextStyle.FULL);
            case 'b', 'h' -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.SHORT);
            case 'B' -> builder.appendText(ChronoField.MONTH_OF_YEAR, TextStyle.FULL);
            case 'p' -> builder.appendText(ChronoField.AMPM_OF_DAY, TextStyle.SHORT);
            case 'z' ->
                builder.parseLenient()
                        .appendOffset(isForParsing ? "+HH" : "+HHMM", isForParsing ? "Z" : "+0000")
                        .parseStrict();
            case 'Z' -> builder.appendLiteral("GMT");
            case 'F' -> append("%Y-%m-%d");
            case 'D', 'x' -> append("%m/%d/%y");
            case 'T', 'X' -> append("%H:%M:%S");
            case 'R' -> append("%H:%M");
            case 'r' -> append("%I:%M:%S %p");
            case 'c' -> append("%a %b %e %T %Y");
            case 'n' -> builder.appendLiteral('\n');
            case 't' -> builder.appendLiteral('\t');
            case '%' -> builder.appendLiteral('%');
            default ->
                throw new SearchException(
                        Words.unsupported(Words.quoted("%" + directive) + " in a time format")
                                .error());
        }
    }

    /** When parsing, the padding is optional. */
    private void number(TemporalField field, int digits, char padding) {
        if (isForParsing) {
            builder.optionalStart().appendLiteral(' ').optionalEnd();
            builder.appendValue(field, 1, digits, SignStyle.NOT_NEGATIVE);
        } else {
            // Without a section of its own, the builder throws if another number follows a padded
            // one.
            builder.padNext(digits, padding).optionalStart().appendValue(field).optionalEnd();
        }
    }
}
