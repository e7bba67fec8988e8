package io.ringkv.protocol;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

/**
 * The type of an option's value. The decoder validates it, so a server never sees a malformed value. Each kind has a
 * description of the values that it expects, for error messages.
 */
public enum OptionKind {
    /** The option has no value; its presence is enough. */
    FLAG("takes no value"),
    /** The option may have a text, such as a reason. */
    MARK("takes an optional text"),
    TEXT("needs a text"),
    TAG("needs 1 to 32 of A-Z a-z 0-9 . _ : -"),
    NUMBER("needs a non-negative integer"),
    DATABASE("needs a number from 0 to " + (Slots.DATABASES - 1)),
    DURATION("needs a number with a unit: 50ms, 30s, 5m or 2h"),
    VERSION("needs a version such as 17.812"),
    CONDITION("needs a version such as 17.812, or absent, or present"),
    LEVEL("needs one, quorum or all"),
    TYPE("needs string, hash, list, set, zset, stream, json, bloom or any");

    /** The value of {@link #TYPE} that selects all types. */
    public static final String ANY_TYPE = "any";

    private static final String[] UNITS = {"ms", "s", "m", "h"};
    private static final long[] UNIT_NANOS = {
        1_000_000L, 1_000_000_000L, 60_000_000_000L, 3_600_000_000_000L
    };

    private final String expectation;

    OptionKind(String expectation) {
        this.expectation = expectation;
    }

    /** Returns what the value must be, worded to follow the option's name in an error. */
    public String expectation() {
        return expectation;
    }

    /**
     * Whether an option of this kind may have the value.
     *
     * @param value the text after the '=', or null if there was no '='
     */
    public boolean accepts(@Nullable String value) {
        if (value == null) {
            return this == FLAG || this == MARK;
        }
        return switch (this) {
            case FLAG -> false;
            case MARK, TEXT -> true;
            case TAG -> Tags.isTag(value);
            case NUMBER -> number(value) >= 0;
            case DATABASE -> number(value) >= 0 && number(value) < Slots.DATABASES;
            case DURATION -> nanos(value) >= 0;
            case VERSION -> isVersion(value);
            case CONDITION -> value.equals("absent") || value.equals("present") || isVersion(value);
            case TYPE -> value.equals(ANY_TYPE) || ValueType.named(value) != null;
            case LEVEL -> value.equals("one") || value.equals("quorum") || value.equals("all");
        };
    }

    /** Parses a non-negative decimal long. Returns -1 for anything else, including signs and spaces. */
    static long number(String text) {
        return number(text, 0, text.length());
    }

    private static long number(String text, int from, int to) {
        long number = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9 || number > Long.MAX_VALUE / 10 || number * 10 + digit < 0) {
                return -1;
            }
            number = number * 10 + digit;
        }
        return from < to ? number : -1;
    }

    /** Returns a duration in nanoseconds, or -1 if it has no unit or does not fit a long. */
    static long nanos(String text) {
        for (int unit = 0; unit < UNITS.length; unit++) {
            if (text.endsWith(UNITS[unit])) {
                long number = number(text, 0, text.length() - UNITS[unit].length());
                return number < 0 || number > Long.MAX_VALUE / UNIT_NANOS[unit]
                        ? -1
                        : number * UNIT_NANOS[unit];
            }
        }
        return -1;
    }

    private static boolean isVersion(String text) {
        int dot = text.indexOf('.');
        return dot > 0 && number(text, 0, dot) >= 0 && number(text, dot + 1, text.length()) >= 0;
    }
}
