package io.ringkv.cli.bench;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Generates random alphanumeric values, so that a compressing store gains as little as with real data. */
public final class Values {
    private static final String CHARACTERS =
            "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    /** Each value is a substring of one random text, starting at one of this many offsets. */
    private static final int OFFSETS = 1 << 14;

    private final int bytesMin;
    private final int bytesMax;
    private final byte[] text;

    /** Both bounds are inclusive. */
    public Values(int bytesMin, int bytesMax) {
        this.bytesMin = bytesMin;
        this.bytesMax = bytesMax;
        SplittableRandom random = new SplittableRandom(bytesMax);
        text = new byte[bytesMax + OFFSETS];
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
        }
    }

    public int bytesMax() {
        return bytesMax;
    }

    /** Returns the length of the next value. */
    public int bytes(SplittableRandom random) {
        return bytesMin == bytesMax ? bytesMax : random.nextInt(bytesMin, bytesMax + 1);
    }

    /** Appends a value of this length. */
    public void append(int bytes, SplittableRandom random, ByteBuffer out) {
        out.put(text, random.nextInt(OFFSETS), bytes);
    }
}
