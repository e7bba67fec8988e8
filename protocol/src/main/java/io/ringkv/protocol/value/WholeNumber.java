package io.ringkv.protocol.value;

import java.nio.charset.StandardCharsets;

/** Parses and formats integer values: 64 bits, with no plus sign, leading zero or spaces, and no {@code -0}. */
public final class WholeNumber {
    private WholeNumber() {}

    public static boolean isNumber(byte[] text) {
        return isNumber(text, 0, text.length);
    }

    public static boolean isNumber(byte[] text, int from, int to) {
        int first = from < to && text[from] == '-' ? from + 1 : from;
        int digits = to - first;
        if (digits < 1 || digits > 19 || text[first] == '0' && (digits > 1 || first > from)) {
            return false;
        }
        long value = 0;
        for (int i = first; i < to; i++) {
            int digit = text[i] - '0';
            // Accumulate as a negative number, because the negative range of a long is one larger.
            if (digit < 0 || digit > 9 || value < (Long.MIN_VALUE + digit) / 10) {
                return false;
            }
            value = 10 * value - digit;
        }
        return first > from || value != Long.MIN_VALUE;
    }

    /** Parses a text for which {@link #isNumber} is true. */
    public static long parse(byte[] text) {
        return parse(text, 0, text.length);
    }

    public static long parse(byte[] text, int from, int to) {
        boolean negative = text[from] == '-';
        long value = 0;
        for (int i = negative ? from + 1 : from; i < to; i++) {
            value = 10 * value - (text[i] - '0');
        }
        return negative ? value : -value;
    }

    /** Whether the sum does not fit into 64 bits. */
    public static boolean overflows(long left, long right) {
        long sum = left + right;
        return ((left ^ sum) & (right ^ sum)) < 0;
    }

    public static byte[] text(long number) {
        return Long.toString(number).getBytes(StandardCharsets.ISO_8859_1);
    }
}
