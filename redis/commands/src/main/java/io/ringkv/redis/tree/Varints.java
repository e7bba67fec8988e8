package io.ringkv.redis.tree;

/** Unsigned numbers with seven bits per byte, lowest bits first. */
public final class Varints {
    private Varints() {}

    public static int length(long number) {
        return Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(number) + 6) / 7);
    }

    /** Returns the position after the number. */
    public static int put(byte[] to, int at, long number) {
        int next = at;
        long rest = number;
        while ((rest & ~0x7fL) != 0) {
            to[next++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[next] = (byte) rest;
        return next + 1;
    }

    public static long get(byte[] from, int at) {
        if (from[at] >= 0) {
            return from[at];
        }
        long number = 0;
        int next = at;
        int shift = 0;
        do {
            number |= (from[next] & 0x7fL) << shift;
            shift += 7;
        } while (from[next++] < 0);
        return number;
    }

    /** Returns the position after the number that starts here. */
    public static int skip(byte[] from, int at) {
        if (from[at] >= 0) {
            return at + 1;
        }
        int next = at;
        while (from[next] < 0) {
            next++;
        }
        return next + 1;
    }
}
