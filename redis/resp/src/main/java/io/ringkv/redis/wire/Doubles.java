package io.ringkv.redis.wire;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Parses and prints floating-point numbers, such as scores, as Redis does. */
public final class Doubles {
    private static final int TEXT_MAX = 5_000;
    private static final int PLAIN_BYTES_MAX = 18;
    private static final long EXACT_MAX = 1L << 53;
    private static final int PLAIN_SCALE_MAX = 6;

    /** No two numbers of up to 15 digits have the same double. */
    private static final double UNIQUE_DIGITS_LIMIT = 1e15;

    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?+(?:\\d++(?:\\.\\d*+)?+|\\.\\d++)(?:[eE][-+]?+\\d++)?+");
    private static final Pattern INFINITE = Pattern.compile("[-+]?(?i:inf|infinity)");
    private static final Pattern ZERO = Pattern.compile("[-+0.]++(?:[eE].*)?");

    private Doubles() {}

    /** Returns NaN if the text is not a number, or if it overflows or underflows. */
    public static double parse(byte[] text) {
        double plain = parsePlain(text);
        if (!Double.isNaN(plain)) {
            return plain;
        }
        String number = text.length > TEXT_MAX ? "" : new String(text, StandardCharsets.ISO_8859_1);
        if (DECIMAL.matcher(number).matches()) {
            double value = Double.parseDouble(number);
            return Double.isInfinite(value)
                            || value == 0 && !ZERO.matcher(number).matches()
                    ? Double.NaN
                    : value;
        }
        if (!INFINITE.matcher(number).matches()) {
            return Double.NaN;
        }
        return text[0] == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }

    /** Parses a short number without an exponent, or returns NaN. Its one division has exact operands, and so is correctly rounded. */
    private static double parsePlain(byte[] text) {
        int first = text.length > 0 && text[0] == '-' ? 1 : 0;
        if (text.length == first || text.length > PLAIN_BYTES_MAX) {
            return Double.NaN;
        }
        long digits = 0;
        long divisor = 0;
        for (int i = first; i < text.length; i++) {
            if (text[i] >= '0' && text[i] <= '9') {
                digits = 10 * digits + text[i] - '0';
                divisor *= 10;
            } else if (text[i] == '.' && divisor == 0 && i > first) {
                divisor = 1;
            } else {
                return Double.NaN;
            }
        }
        double value = (double) digits / (double) Math.max(1, divisor);
        return divisor > 1 && digits > EXACT_MAX ? Double.NaN : first == 0 ? value : -value;
    }

    /** Returns digits from which {@link #parse} gets the same number again. */
    public static byte[] text(double value) {
        double magnitude = Math.abs(value);
        double power = 1;
        for (int scale = 0;
                scale <= PLAIN_SCALE_MAX && magnitude * power < UNIQUE_DIGITS_LIMIT;
                scale++, power *= 10) {
            double digits = Math.rint(magnitude * power);
            if (digits / power == magnitude) {
                return plainText(value < 0, (long) digits, scale);
            }
        }
        return format(value).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] plainText(boolean isNegative, long digits, int scale) {
        byte[] text = new byte[PLAIN_BYTES_MAX];
        int at = text.length;
        long rest = digits;
        for (int place = 0; rest > 0 || place <= scale; place++, rest /= 10) {
            if (place == scale && scale > 0) {
                text[--at] = '.';
            }
            text[--at] = (byte) ('0' + rest % 10);
        }
        if (isNegative) {
            text[--at] = '-';
        }
        return Arrays.copyOfRange(text, at, text.length);
    }

    private static String format(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        if (value == Math.rint(value) && Math.abs(value) <= 0x1p62) {
            return Long.toString((long) value);
        }
        BigDecimal number = BigDecimal.valueOf(value).stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        boolean isPlain = number.scale() <= 0
                ? number.scale() > -8
                : number.scale() <= PLAIN_SCALE_MAX || Math.abs(exponent) < 4;
        return isPlain
                ? number.toPlainString()
                : number.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                        + (exponent < 0 ? "e" : "e+")
                        + exponent;
    }
}
