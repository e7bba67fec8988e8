package io.ringkv.script.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A Lua string: arbitrary bytes. It uses Lua's hash function, because that determines a table's iteration order. */
public final class Text implements Comparable<Text> {
    private static final int OVERHEAD_BYTES = 48;

    public static final Text EMPTY = new Text(new byte[0]);

    private final byte[] bytes;
    private int hash;
    /** The last marking pass of {@link Memory} that visited this string. */
    int markedInPass;

    /** @param bytes are not copied, and must not change */
    public Text(byte[] bytes) {
        this.bytes = bytes;
    }

    public static Text of(String latin1) {
        return new Text(latin1.getBytes(StandardCharsets.ISO_8859_1));
    }

    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    public int at(int index) {
        return bytes[index] & 0xff;
    }

    static long size(long length) {
        return OVERHEAD_BYTES + length;
    }

    @Override
    public int compareTo(Text other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Text text
                        && hashCode() == text.hashCode()
                        && Arrays.equals(bytes, text.bytes));
    }

    /** As in luaS_newlstr: long strings are only sampled. */
    @Override
    public int hashCode() {
        if (hash == 0) {
            int sum = bytes.length;
            int step = (bytes.length >> 5) + 1;
            for (int i = bytes.length; i >= step; i -= step) {
                sum ^= (sum << 5) + (sum >>> 2) + at(i - 1);
            }
            hash = sum;
        }
        return hash;
    }

    /** Decodes as ISO 8859-1, one character per byte. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
