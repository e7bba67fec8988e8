package io.ringkv.simulation;

/** Reads numbers from options. */
final class OptionNumber {
    private OptionNumber() {}

    /** Throws IllegalArgumentException with the range of the option if the number is malformed or outside of it. */
    static long parse(String option, String text, long min, long max) {
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The text is refused below, like a number outside of the range.
        }
        String needed = min == max
                ? "the whole number " + min
                : "a whole number, " + min + (max == Long.MAX_VALUE ? " or more" : " to " + max);
        throw new IllegalArgumentException(
                option + "=" + text + " is not valid: it needs " + needed);
    }
}
