package io.ringkv.model.keys;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * A half-open range of keys, in unsigned byte order.
 *
 * @param from the inclusive lower bound
 * @param to the exclusive upper bound; null if unbounded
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
     * Returns the part of the range after a key, or before it if the keys are read backwards. The key may come from a
     * client, and never widens the range, against which the client's permissions were checked.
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

    /** Returns the key at which a scan starts; null for the end of the keyspace. */
    public byte @Nullable [] begin(boolean backwards) {
        return backwards ? to : from;
    }
}
