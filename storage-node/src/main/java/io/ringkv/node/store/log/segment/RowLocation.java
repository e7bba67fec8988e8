package io.ringkv.node.store.log.segment;

/**
 * The location of a row, packed into a long: its segment's handle 20 bits, its offset 29, its size 15. Offsets count
 * units of 8 bytes. The size is {@code mantissa 11 | exponent 4} in the same units. It is rounded up by less than a
 * thousandth, so that a single read gets the whole row.
 */
public final class RowLocation {
    /** Stands for no row. No location is negative. */
    public static final long NONE = -1;

    public static final int UNIT = 8;

    private static final int SIZE_BITS = 15;
    private static final int EXPONENT_BITS = 4;
    private static final int MANTISSA_MAX = (1 << SIZE_BITS - EXPONENT_BITS) - 1;
    private static final int HANDLE_SHIFT = 44;

    private RowLocation() {}

    /** @param offset a multiple of the unit, as the size is */
    public static long of(int handle, long offset, int size) {
        return (long) handle << HANDLE_SHIFT | offset / UNIT << SIZE_BITS | roundedUp(size / UNIT);
    }

    private static int roundedUp(int units) {
        if (units <= MANTISSA_MAX) {
            return units << EXPONENT_BITS;
        }
        int exponent = Integer.SIZE - Integer.numberOfLeadingZeros(units / (MANTISSA_MAX + 1));
        int mantissa = (units + (1 << exponent) - 1) >>> exponent;
        return mantissa <= MANTISSA_MAX
                ? mantissa << EXPONENT_BITS | exponent
                : (mantissa + 1) / 2 << EXPONENT_BITS | exponent + 1;
    }

    static int handle(long location) {
        return (int) (location >>> HANDLE_SHIFT);
    }

    public static long offset(long location) {
        return (location >>> SIZE_BITS & (1L << 29) - 1) * UNIT;
    }

    /** Returns the size in bytes, rounded up. */
    public static int size(long location) {
        int mantissa = (int) location >>> EXPONENT_BITS & MANTISSA_MAX;
        return mantissa << ((int) location & (1 << EXPONENT_BITS) - 1) << 3;
    }
}
