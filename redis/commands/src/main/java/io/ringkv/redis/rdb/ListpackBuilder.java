package io.ringkv.redis.rdb;

import java.io.ByteArrayOutputStream;

/** Builds a listpack, the only encoding that RDB has for the entries of a stream. */
final class ListpackBuilder {
    private static final int UNKNOWN_COUNT = 0xFFFF;

    private final ByteArrayOutputStream elements = new ByteArrayOutputStream();
    private final RdbOutput out = new RdbOutput(elements);
    private final RdbTarget target;
    private int count;

    ListpackBuilder(RdbTarget target) {
        this.target = target;
    }

    int bytes() {
        return elements.size();
    }

    ListpackBuilder add(long number) {
        int start = bytes();
        if (number >>> 7 == 0) {
            out.unsignedByte((int) number);
        } else if (number == (short) number) {
            out.unsignedByte(0xF1).littleEndian(number, Short.BYTES);
        } else {
            out.unsignedByte(0xF4).littleEndian(number, Long.BYTES);
        }
        return endElement(start);
    }

    ListpackBuilder add(byte[] string) {
        int start = bytes();
        if (string.length < 0x40) {
            out.unsignedByte(0x80 | string.length);
        } else if (string.length < 0x1000) {
            out.bigEndian(0xE000 | string.length, 2);
        } else {
            out.unsignedByte(0xF0).littleEndian(string.length, Integer.BYTES);
        }
        out.bytes(string);
        return endElement(start);
    }

    /** Whether the encoding of this string depends on {@link RdbTarget#padsLengths}. */
    static boolean dependsOnPadding(byte[] string) {
        int length = 1 + Integer.BYTES + string.length;
        return string.length >= 0x1000
                && PackedList.backLengthBytes(length) != PackedList.backLengthBytes(length + 1);
    }

    /** Appends the element's length in groups of seven bits. */
    private ListpackBuilder endElement(int start) {
        int length = bytes() - start;
        boolean mayPad = target.padsLengths() && length > Byte.MAX_VALUE;
        int groups = PackedList.backLengthBytes(mayPad ? length + 1 : length);
        for (int i = groups - 1; i >= 0; i--) {
            out.unsignedByte((length >>> 7 * i & 0x7F) | (i == groups - 1 ? 0 : 0x80));
        }
        count++;
        return this;
    }

    /** Writes the elements of this and another builder into a single string. */
    void writeWith(ListpackBuilder rest, RdbOutput to) {
        int total = PackedList.Layout.LISTPACK.headerBytes + bytes() + rest.bytes() + 1;
        to.number(total).littleEndian(total, Integer.BYTES);
        to.littleEndian(Math.min(count + rest.count, UNKNOWN_COUNT), Short.BYTES);
        to.bytes(elements.toByteArray()).bytes(rest.elements.toByteArray());
        to.unsignedByte(PackedList.END);
    }
}
