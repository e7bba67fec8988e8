package io.ringkv.model.value;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Decimal numbers stored as values. Sums are rounded to a 64-bit significand and written with at most 17 decimals, like
 * the {@code long double} of Redis on x86, so that clients get the same digits as from Redis.
 */
public final class DecimalNumber {
    private static final Pattern FINITE =
            Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]{1,9})?");
    private static final Pattern INFINITE = Pattern.compile("[+-]?(?i:inf|infinity)");

    private static final BigInteger FIVE = BigInteger.valueOf(5);
    private static final int TEXT_MAX = 5_000;
    private static final int SIGNIFICAND_BITS = 64;
    private static final int DECIMALS = 17;
    /** The range of decimal exponents of 80-bit floating-point numbers. */
    private static final int EXPONENT_MAX = 4_932;

    private static final int EXPONENT_MIN = -4_951;
    /** The maximum number of binary digits before the point. */
    private static final int BITS_MAX = 1 << 14;

    private DecimalNumber() {}

    /** Whether the text is a number, including infinity, that neither overflows nor underflows. */
    public static boolean isNumber(byte[] text) {
        if (text.length == 0 || text.length > TEXT_MAX) {
            return false;
        }
        String number = new String(text, StandardCharsets.ISO_8859_1);
        if (!FINITE.matcher(number).matches()) {
            return INFINITE.matcher(number).matches();
        }
        BigDecimal exact = new BigDecimal(number);
        if (Math.abs((long) exact.precision() - exact.scale()) < EXPONENT_MAX) {
            return true;
        }
        BigDecimal stored = rounded(exact);
        return stored != null && stored.signum() == exact.signum();
    }

    /** Returns the sum of two valid numbers, or null if it is infinite. */
    public static byte @Nullable [] sum(byte[] left, byte[] right) {
        BigDecimal first = parse(left);
        BigDecimal second = parse(right);
        if (first == null || second == null) {
            return null;
        }
        BigDecimal sum = rounded(first.add(second));
        return sum == null
                ? null
                : text(sum.setScale(Math.min(DECIMALS, sum.scale()), RoundingMode.HALF_EVEN))
                        .getBytes(StandardCharsets.US_ASCII);
    }

    private static String text(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }

    private static @Nullable BigDecimal parse(byte[] text) {
        String number = new String(text, StandardCharsets.ISO_8859_1);
        return FINITE.matcher(number).matches() ? rounded(new BigDecimal(number)) : null;
    }

    /** Returns the nearest number with a 64-bit significand, or null on overflow. */
    private static @Nullable BigDecimal rounded(BigDecimal exact) {
        long exponent = (long) exact.precision() - exact.scale();
        if (exact.signum() == 0 || exponent < EXPONENT_MIN) {
            return BigDecimal.ZERO;
        }
        if (exponent > EXPONENT_MAX + 1) {
            return null;
        }
        if (needsNoRounding(exact)) {
            return exact;
        }
        BigInteger numerator = exact.unscaledValue().abs();
        BigInteger denominator = BigInteger.ONE;
        if (exact.scale() > 0) {
            denominator = BigInteger.TEN.pow(exact.scale());
        } else {
            numerator = numerator.multiply(BigInteger.TEN.pow(-exact.scale()));
        }
        int shift = SIGNIFICAND_BITS - (numerator.bitLength() - denominator.bitLength());
        BigInteger significand = divided(numerator, denominator, shift);
        if (significand.bitLength() > SIGNIFICAND_BITS) {
            shift--;
            significand = divided(numerator, denominator, shift);
        }
        if (significand.bitLength() - shift > BITS_MAX) {
            return null;
        }
        // A division by 2 is a multiplication by 0.5, which is much faster than an exact division.
        BigDecimal number = shift > 0
                ? new BigDecimal(significand.multiply(FIVE.pow(shift)), shift)
                : new BigDecimal(significand.shiftLeft(-shift));
        return exact.signum() < 0 ? number.negate() : number;
    }

    /** Recognizes the short integers, halves, quarters and so on. */
    private static boolean needsNoRounding(BigDecimal number) {
        if (number.precision() > DECIMALS || number.scale() < 0) {
            return false;
        }
        long digits = number.unscaledValue().longValue();
        for (int i = 0; i < number.scale(); i++, digits /= 5) {
            if (digits % 5 != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the quotient times a power of two, rounded to the nearest integer, with ties to even. */
    private static BigInteger divided(BigInteger numerator, BigInteger denominator, int shift) {
        BigInteger dividend = shift > 0 ? numerator.shiftLeft(shift) : numerator;
        BigInteger divisor = shift < 0 ? denominator.shiftLeft(-shift) : denominator;
        BigInteger[] parts = dividend.divideAndRemainder(divisor);
        int half = parts[1].shiftLeft(1).compareTo(divisor);
        boolean up = half > 0 || half == 0 && parts[0].testBit(0);
        return up ? parts[0].add(BigInteger.ONE) : parts[0];
    }
}
