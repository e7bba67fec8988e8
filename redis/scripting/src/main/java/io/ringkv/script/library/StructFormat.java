package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Text;

/** Parses the options of a {@code struct} format string, and tracks its byte order and alignment. */
final class StructFormat {
    private static final int SIZE_MAX = 32;
    private static final int ALIGNMENT_MAX = 8;

    private final Call call;
    private final Text format;
    private int at;
    private char option;
    private int size;
    private boolean bigEndian;
    private int alignment = 1;

    StructFormat(Call call) {
        this.call = call;
        format = call.text(1);
    }

    /** Reads the next option; false at the end. */
    boolean next() {
        if (current() == 0) {
            return false;
        }
        option = (char) current();
        at++;
        size = switch (option) {
            case 'B', 'b', 'x' -> 1;
            case 'H', 'h' -> 2;
            case 'f' -> 4;
            case 'L', 'l', 'T', 'd' -> 8;
            case 'c' -> number(1);
            case 'i', 'I' -> integerSize();
            default -> 0;
        };
        return true;
    }

    char option() {
        return option;
    }

    int size() {
        return size;
    }

    private int integerSize() {
        int requested = number(4);
        if (requested > SIZE_MAX) {
            throw call.error("integral size " + requested + " is larger than limit of " + SIZE_MAX);
        }
        return requested;
    }

    private int current() {
        return at < format.length() ? format.at(at) : 0;
    }

    private int number(int otherwise) {
        if (!CharacterClasses.isDigit(current())) {
            return otherwise;
        }
        long value = 0;
        while (CharacterClasses.isDigit(current())) {
            value = value * 10 + current() - '0';
            at++;
            if (value > Integer.MAX_VALUE) {
                throw call.error("integral size overflow");
            }
        }
        return (int) value;
    }

    /** Returns the padding needed before the current option at the given offset. */
    int padding(long length) {
        if (size == 0 || option == 'c') {
            return 0;
        }
        int aligned = Math.min(size, alignment);
        return (int) (aligned - (length & (aligned - 1))) & (aligned - 1);
    }

    /** Applies an option that has no value, such as byte order or alignment. */
    void control() {
        switch (option) {
            case ' ' -> {}
            case '>' -> bigEndian = true;
            case '<' -> bigEndian = false;
            case '!' -> {
                alignment = number(ALIGNMENT_MAX);
                if (Integer.bitCount(alignment) != 1) {
                    throw call.error("alignment " + alignment + " is not a power of 2");
                }
            }
            default -> throw call.argumentError(1, "invalid format option '" + option + "'");
        }
    }

    byte[] bytes(long value, int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            int index = bigEndian ? count - 1 - i : i;
            bytes[index] = i < Long.BYTES ? (byte) (value >> 8 * i) : 0;
        }
        return bytes;
    }

    long unsigned(Text data, int start, int count) {
        long value = 0;
        for (int i = 0; i < count; i++) {
            value = value << 8 | data.at(bigEndian ? start + i : start + count - 1 - i);
        }
        return value;
    }

    long signed(Text data, int start, int count) {
        int unused = Math.max(0, Long.SIZE - 8 * count);
        long value = unsigned(data, start, count);
        return unused == Long.SIZE ? value : value << unused >> unused;
    }
}
