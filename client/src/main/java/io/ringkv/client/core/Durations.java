package io.ringkv.client.core;

import org.jspecify.annotations.Nullable;

/** Parses durations in the text protocol's format: {@code 50ms}, {@code 30s}, {@code 5m}, {@code 2h}. */
public final class Durations {
    /** The largest duration. Its sum with a clock value still fits into a long. */
    public static final String LARGEST = "10000h";

    private static final long NANOS_MAX = 10_000 * 3_600_000_000_000L;

    private Durations() {}

    /**
     * Returns the duration in nanoseconds. Returns 0 for null, for a malformed text, and for more than the largest
     * duration.
     */
    public static long nanos(@Nullable String text) {
        if (text == null) {
            return 0;
        }
        String digits = text.replaceAll("[a-z]+$", "");
        if (digits.isEmpty()
                || digits.length() > 9
                || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return 0;
        }
        long unit = switch (text.substring(digits.length())) {
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> 0;
        };
        long number = Long.parseLong(digits);
        return unit == 0 || number > NANOS_MAX / unit ? 0 : number * unit;
    }
}
