package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.util.Arrays;

/** Reads MessagePack. */
final class MessagePackDecoder {
    private static final int COUNT_MAX = 7_900;
    private static final int DEPTH_MAX = 1_000;

    private final Call call;
    private final Text text;
    private int at;
    private int depth;

    MessagePackDecoder(Call call, Text text, int offset) {
        this.call = call;
        this.text = text;
        at = offset;
    }

    boolean hasMore() {
        return at < text.length();
    }

    int position() {
        return at;
    }

    void checkCount(int count) {
        if (count > COUNT_MAX) {
            throw call.error("stack overflow (too many return values at once; "
                    + "use unpack_one or unpack_limit instead.)");
        }
    }

    Object value(int count) {
        checkCount(count);
        call.machine().work(1);
        int first = (int) number(1);
        if (first >= 0x80 && first < 0x90 || first == 0xde || first == 0xdf) {
            return map(length(first));
        }
        if (first >= 0x90 && first < 0xa0 || first == 0xdc || first == 0xdd) {
            return array(length(first));
        }
        return scalar(first);
    }

    /** Returns the number of entries of an array or a map. */
    private long length(int first) {
        return first < 0xa0 ? first & 0xf : number(2 << (first & 1));
    }

    /**
     * Separate from {@link #value}, because its large stack frame would overflow the stack at {@link #DEPTH_MAX}
     * levels.
     */
    private Object scalar(int first) {
        if (first < 0x80) {
            return (double) first;
        }
        if (first >= 0xe0) {
            return (double) (byte) first;
        }
        if (first < 0xc0) {
            return string(first & 0x1f);
        }
        return switch (first) {
            case 0xc0 -> NIL;
            case 0xc2 -> false;
            case 0xc3 -> true;
            case 0xca -> (double) Float.intBitsToFloat((int) number(4));
            case 0xcb -> Double.longBitsToDouble(number(8));
            case 0xcc, 0xcd, 0xce, 0xcf -> (double) number(1 << (first - 0xcc));
            case 0xd0 -> (double) (byte) number(1);
            case 0xd1 -> (double) (short) number(2);
            case 0xd2 -> (double) (int) number(4);
            case 0xd3 -> (double) number(8);
            case 0xd9, 0xda, 0xdb -> string(number(1 << (first - 0xd9)));
            default -> throw call.error("Bad data format in input.");
        };
    }

    private void requireBytes(long count) {
        if (count > text.length() - at) {
            throw call.error("Missing bytes in input.");
        }
    }

    private long number(int bytes) {
        requireBytes(bytes);
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value = value << 8 | text.at(at++);
        }
        return value;
    }

    private Object string(long length) {
        requireBytes(length);
        call.memory().chargeText(length);
        int start = at;
        at += (int) length;
        return new Text(Arrays.copyOfRange(text.bytes(), start, at));
    }

    private void descend() {
        depth++;
        if (depth > DEPTH_MAX) {
            throw call.error("stack overflow (in function mp_decode_to_lua_array)");
        }
    }

    private Object array(long length) {
        descend();
        Table table = new Table(call.memory());
        for (int i = 1; i <= length; i++) {
            table.set(i, value(0));
        }
        depth--;
        return table;
    }

    private Object map(long length) {
        descend();
        Table table = new Table(call.memory());
        for (long i = 0; i < length; i++) {
            Object key = value(0);
            call.machine().operations().setRaw(table, key, value(0));
        }
        depth--;
        return table;
    }
}
