package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses numbers exactly as C's printf and strtod do. */
public final class Numbers {
    /** So many digits always fit into a long. */
    public static final int LONG_DIGITS = 18;

    private static final int TOSTRING_DIGITS = 14;
    private static final double EXACT_MAX = 1e14;

    /** No two numbers with this many digits have the same normal double. */
    private static final int UNIQUE_DIGITS = 15;

    // All quantifiers are possessive, so that long texts are scanned only once.
    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?+(?:\\d++(?:\\.\\d*+)?+|\\.\\d++)(?:[eE][-+]?+\\d++)?+");
    private static final Pattern HEXADECIMAL = Pattern.compile(
            "[-+]?+0[xX](?:\\p{XDigit}++(?:\\.\\p{XDigit}*+)?+|\\.\\p{XDigit}++)([pP][-+]?+\\d++)?+");
    private static final Pattern INF_OR_NAN = Pattern.compile("(?i)([-+]?)(inf(?:inity)?|nan)");

    private Numbers() {}

    /** Formats a number as tostring does. */
    public static String text(double value) {
        return general(value, TOSTRING_DIGITS);
    }

    /** Formats a number as Redis' {@code fpconv_dtoa} does: with the fewest digits that identify it. */
    public static String shortest(double value) {
        if (!isFinite(value)) {
            return notFinite(value);
        }
        if (value == Math.rint(value) && Math.abs(value) <= 0x1p62) {
            return Long.toString((long) value);
        }
        // Double.toString of Java 17 sometimes has more digits than that.
        int digits = Math.abs(value) < Double.MIN_NORMAL ? 1 : UNIQUE_DIGITS;
        while (rounded(value, digits).doubleValue() != Math.abs(value)) {
            digits++;
        }
        BigDecimal number = rounded(value, digits).stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        boolean isPlain = number.scale() <= 0
                ? number.scale() > -8
                : number.scale() < 7 || Math.abs(exponent) < 4;
        return sign(value)
                + (isPlain
                        ? number.toPlainString()
                        : number.scaleByPowerOfTen(-exponent).toPlainString()
                                + (exponent < 0 ? "e" : "e+")
                                + exponent);
    }

    /** As "%.{precision}g". */
    public static String general(double value, int precision) {
        if (Math.abs(value) < EXACT_MAX
                && value == Math.rint(value)
                && precision >= TOSTRING_DIGITS
                && (value != 0 || 1 / value > 0)) {
            return Long.toString((long) value);
        }
        return general(value, precision, false);
    }

    /** @param padded whether trailing zeros are kept ("%#g") */
    public static String general(double value, int precision, boolean padded) {
        if (!isFinite(value)) {
            return notFinite(value);
        }
        int digits = Math.max(1, precision);
        BigDecimal rounded = rounded(value, digits);
        int exponent = rounded.signum() == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
        boolean fixed = exponent >= -4 && exponent < digits;
        String text = fixed ? fixed(value, digits - 1 - exponent) : scientific(value, digits - 1);
        return padded ? text : withoutTrailingZeros(text);
    }

    /** As "%.{precision}f". */
    public static String fixed(double value, int precision) {
        return isFinite(value)
                ? sign(value)
                        + new BigDecimal(Math.abs(value))
                                .setScale(precision, RoundingMode.HALF_EVEN)
                                .toPlainString()
                : notFinite(value);
    }

    /** As "%.{precision}e". */
    public static String scientific(double value, int precision) {
        if (!isFinite(value)) {
            return notFinite(value);
        }
        BigDecimal rounded = rounded(value, precision + 1);
        String digits = rounded.unscaledValue().toString();
        int exponent = value == 0 ? 0 : digits.length() - rounded.scale() - 1;
        digits += "0".repeat(Math.max(0, precision + 1 - digits.length()));
        String power = Integer.toString(Math.abs(exponent));
        return sign(value)
                + digits.charAt(0)
                + (precision > 0 ? "." + digits.substring(1, precision + 1) : "")
                + (exponent < 0 ? "e-" : "e+")
                + (power.length() < 2 ? "0" : "")
                + power;
    }

    /** Converts as C does on x86-64: a value out of range becomes Long.MIN_VALUE. */
    public static long toLong(double value) {
        return value >= -0x1p63 && value < 0x1p63 ? (long) value : Long.MIN_VALUE;
    }

    private static boolean isFinite(double value) {
        return Math.abs(value) <= Double.MAX_VALUE;
    }

    private static BigDecimal rounded(double value, int digits) {
        return new BigDecimal(Math.abs(value))
                .round(new MathContext(digits, RoundingMode.HALF_EVEN));
    }

    /** NaN prints as "-nan", because 0/0 has its sign bit set on x86, and Java does not distinguish NaNs. */
    private static String notFinite(double value) {
        return Double.isNaN(value) ? "-nan" : value > 0 ? "inf" : "-inf";
    }

    private static String sign(double value) {
        return value < 0 || (value == 0 && 1 / value < 0) ? "-" : "";
    }

    private static String withoutTrailingZeros(String text) {
        int end = text.indexOf('e') < 0 ? text.length() : text.indexOf('e');
        int last = end;
        if (text.lastIndexOf('.', end) >= 0) {
            while (text.charAt(last - 1) == '0') {
                last--;
            }
            if (text.charAt(last - 1) == '.') {
                last--;
            }
        }
        return text.substring(0, last) + text.substring(end);
    }

    /** In C a string ends at a zero byte. */
    private static String upToNul(String text) {
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    /** Parses a number, ignoring surrounding white space; null if the text is not a number. */
    public static @Nullable Double parse(String text) {
        String trimmed = upToNul(text).strip();
        if (DECIMAL.matcher(trimmed).matches()) {
            return Double.valueOf(trimmed);
        }
        Matcher hexadecimal = HEXADECIMAL.matcher(trimmed);
        if (hexadecimal.matches()) {
            return Double.valueOf(hexadecimal.group(1) == null ? trimmed + "p0" : trimmed);
        }
        Matcher other = INF_OR_NAN.matcher(trimmed);
        if (!other.matches()) {
            return null;
        }
        double value = other.group(2).toLowerCase(java.util.Locale.ROOT).startsWith("inf")
                ? Double.POSITIVE_INFINITY
                : Double.NaN;
        return other.group(1).equals("-") ? -value : value;
    }

    public static double parseOrNaN(String text) {
        Double number = parse(text);
        return number == null ? Double.NaN : number;
    }

    /** As strtoul: digits of any base up to 36, in 64 bits. */
    public static @Nullable Double parse(String text, int base) {
        String digits = upToNul(text).strip();
        boolean negative = digits.startsWith("-");
        if (negative || digits.startsWith("+")) {
            digits = digits.substring(1);
        }
        if (base == 16 && digits.matches("(?s)0[xX].+")) {
            digits = digits.substring(2);
        }
        long value = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = Character.digit(digits.charAt(i), base);
            if (digit < 0) {
                return null;
            }
            value = Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, base)) > 0
                    ? -1L
                    : value * base + digit;
        }
        return digits.isEmpty() ? null : (Double) unsigned(negative ? -value : value);
    }

    public static double unsigned(long value) {
        return value >= 0 ? value : ((value >>> 1) | (value & 1)) * 2.0;
    }

    /** Returns a number, or a string converted to one; otherwise null. */
    public static @Nullable Double of(Object value) {
        if (value instanceof Double number) {
            return number;
        }
        return value instanceof Text text ? ofText(text) : null;
    }

    private static @Nullable Double ofText(Text text) {
        int length = text.length();
        if (length > 0 && length <= LONG_DIGITS) {
            long value = 0;
            for (int i = 0; i < length; i++) {
                int digit = text.at(i) - '0';
                if (digit < 0 || digit > 9) {
                    return parse(text.toString());
                }
                value = value * 10 + digit;
            }
            return (double) value;
        }
        return length == 0 ? null : parse(text.toString());
    }
}
