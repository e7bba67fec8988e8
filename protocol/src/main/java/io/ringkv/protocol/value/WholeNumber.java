package io.ringkv.protocol.value;

import java.nio.charset.StandardCharsets;
/** A whole number as a value has it: 64 bits, no plus sign, no leading zero, no spaces, and no {@code -0}. */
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
            // Negative numbers reach one further, so the value is gathered below zero.
            if (digit < 0 || digit > 9 || value < (Long.MIN_VALUE + digit) / 10) {
                return false;
            }
            value = 10 * value - digit;
        }
        return first > from || value != Long.MIN_VALUE;
    }

    /** Returns the number; only for a text that {@link #isNumber}. */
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
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }
}
