package io.ringkv.redis.rdb;

import io.ringkv.protocol.value.WholeNumber;

import java.util.Arrays;

/** Reads the elements of the compact encodings, each of which Redis saves in a single string. Integers become digits. */
final class PackedList {
    enum Layout {
        /** Integers of one width. */
        INTSET(8),
        /** Before Redis 7. Each element follows the length of the previous one. */
        ZIPLIST(10),
        /** Each element is followed by its length. */
        LISTPACK(6);

        final int headerBytes;

        Layout(int headerBytes) {
            this.headerBytes = headerBytes;
        }
    }

    static final int END = 0xFF;

    private static final String PART = "a compact collection";
    private static final int ZIPLIST_LONG_PREVIOUS = 0xFE;

    private final Layout layout;
    private final byte[] bytes;
    private final int end;
    /** For an intset, the width of its integers; otherwise the total length. */
    private final long firstField;

    private int at;

    PackedList(Layout layout, byte[] bytes) throws RdbException {
        this.layout = layout;
        this.bytes = bytes;
        end = layout == Layout.INTSET ? bytes.length : bytes.length - 1;
        firstField = signed(Integer.BYTES);
        if (layout == Layout.INTSET) {
            require(firstField == 2 || firstField == 4 || firstField == 8);
            require(signed(Integer.BYTES) * firstField == end - at);
        } else {
            require(firstField == bytes.length && (bytes[end] & 0xFF) == END);
            advance(layout.headerBytes - at);
        }
    }

    boolean hasNext() {
        return at < end;
    }

    byte[] next() throws RdbException {
        return switch (layout) {
            case INTSET -> RdbInput.digits(signed((int) firstField));
            case ZIPLIST -> nextOfZiplist();
            case LISTPACK -> nextOfListpack();
        };
    }

    long nextNumber() throws RdbException {
        byte[] digits = next();
        require(WholeNumber.isNumber(digits));
        return WholeNumber.parse(digits);
    }

    private byte[] nextOfZiplist() throws RdbException {
        advance(unsignedByte() == ZIPLIST_LONG_PREVIOUS ? Integer.BYTES : 0);
        int first = unsignedByte();
        if (first < 0x80) {
            return string(first < 0x40 ? first : (first & 0x3F) << 8 | unsignedByte());
        }
        if (first > 0xF0 && first < 0xFE) {
            return RdbInput.digits(first - 0xF1L);
        }
        return switch (first) {
            case 0x80 -> string(Integer.reverseBytes((int) signed(4)));
            case 0xC0 -> RdbInput.digits(signed(2));
            case 0xD0 -> RdbInput.digits(signed(4));
            case 0xE0 -> RdbInput.digits(signed(8));
            case 0xF0 -> RdbInput.digits(signed(3));
            case 0xFE -> RdbInput.digits(signed(1));
            default -> throw new RdbException(PART + " is damaged");
        };
    }

    private byte[] nextOfListpack() throws RdbException {
        int start = at;
        byte[] element = listpackElement(unsignedByte());
        int lengthBytes = backLengthBytes(at - start);
        // Older versions of Redis put a zero before a length such as 16,383, whose bits are all
        // ones.
        advance(unsignedByte() == 0 ? lengthBytes : lengthBytes - 1);
        return element;
    }

    static int backLengthBytes(int length) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 6) / 7;
    }

    private byte[] listpackElement(int first) throws RdbException {
        if (first < 0xC0) {
            return first < 0x80 ? RdbInput.digits(first) : string(first & 0x3F);
        }
        if (first < 0xF0) {
            int both = first << 8 | unsignedByte();
            return first < 0xE0 ? RdbInput.digits(both << 19 >> 19) : string(both & 0xFFF);
        }
        require(first <= 0xF4);
        return first == 0xF0
                ? string((int) signed(4))
                : RdbInput.digits(signed(first == 0xF4 ? 8 : first - 0xEF));
    }

    private int unsignedByte() throws RdbException {
        return bytes[advance(1)] & 0xFF;
    }

    private long signed(int width) throws RdbException {
        int start = advance(width);
        long number = bytes[start + width - 1];
        for (int i = start + width - 2; i >= start; i--) {
            number = number << Byte.SIZE | (bytes[i] & 0xFF);
        }
        return number;
    }

    private byte[] string(int length) throws RdbException {
        return Arrays.copyOfRange(bytes, advance(length), at);
    }

    /** Returns the old position. */
    private int advance(int count) throws RdbException {
        require(count >= 0 && count <= end - at);
        at += count;
        return at - count;
    }

    private static void require(boolean condition) throws RdbException {
        RdbException.require(condition, PART);
    }
}
