package io.ringkv.protocol.record;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Reads and writes big-endian numbers in byte arrays. In this form, stored numbers sort by their value. */
public final class Bytes {
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private Bytes() {}

    public static long getLong(byte[] from, int at) {
        return (long) LONG.get(from, at);
    }

    public static void putLong(byte[] to, int at, long value) {
        LONG.set(to, at, value);
    }

    public static int getInt(byte[] from, int at) {
        return (int) INT.get(from, at);
    }

    /** Reads two bytes as an unsigned number. */
    public static int getShort(byte[] from, int at) {
        return (from[at] & 0xff) << 8 | from[at + 1] & 0xff;
    }

    public static void putShort(byte[] to, int at, int value) {
        to[at] = (byte) (value >>> 8);
        to[at + 1] = (byte) value;
    }

    public static void putInt(byte[] to, int at, int value) {
        INT.set(to, at, value);
    }
}
