package io.ringkv.protocol.keys;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The keys between two others, in the order of unsigned bytes.
 *
 * @param from the first key
 * @param to the key after the last one; null for no end
 */
public record KeyRange(byte[] from, byte @Nullable [] to) {
    private static final byte[] FIRST = {};

    public static final KeyRange ALL = new KeyRange(FIRST, null);

    public static KeyRange ofPrefix(byte[] prefix) {
        int length = prefix.length;
        while (length > 0 && prefix[length - 1] == (byte) 0xff) {
            length--;
        }
        if (length == 0) {
            return new KeyRange(prefix, null);
        }
        byte[] to = Arrays.copyOf(prefix, length);
        to[length - 1]++;
        return new KeyRange(prefix, to);
    }

    /**
     * Returns the part of the range that lies behind a key, or before it if the keys are read backwards. The key may be any that a
     * client names, and never widens the range, which the client's rights were judged by.
     */
    public KeyRange beyond(byte[] key, boolean backwards) {
        if (backwards) {
            return to == null || Arrays.compareUnsigned(key, to) < 0
                    ? new KeyRange(from, key)
                    : this;
        }
        return Arrays.compareUnsigned(from, key) <= 0 ? new KeyRange(after(key), to) : this;
    }

    private static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    public boolean contains(byte[] key) {
        return Arrays.compareUnsigned(from, key) <= 0
                && (to == null || Arrays.compareUnsigned(key, to) < 0);
    }

    public boolean isEmpty() {
        return to != null && Arrays.compareUnsigned(from, to) >= 0;
    }

    /** Returns the key at which reading begins; null for the end of all keys. */
    public byte @Nullable [] begin(boolean backwards) {
        return backwards ? to : from;
    }
}
