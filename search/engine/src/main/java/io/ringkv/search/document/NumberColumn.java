package io.ringkv.search.document;

import java.nio.ByteBuffer;

/** Encodes numbers so that their bytes sort as they do. */
public final class NumberColumn {
    private NumberColumn() {}

    static byte[] encode(double[] numbers) {
        ByteBuffer column = ByteBuffer.allocate(numbers.length * Long.BYTES);
        for (double number : numbers) {
            long bits = Double.doubleToLongBits(number);
            column.putLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
        }
        return column.array();
    }

    public static int size(ByteBuffer column) {
        return column.remaining() / Long.BYTES;
    }

    public static double get(ByteBuffer column, int index) {
        long bits = column.getLong(column.position() + index * Long.BYTES);
        return Double.longBitsToDouble(bits < 0 ? bits ^ Long.MIN_VALUE : ~bits);
    }
}
