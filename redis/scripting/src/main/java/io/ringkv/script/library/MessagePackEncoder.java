package io.ringkv.script.library;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

/** Writes values as MessagePack. A table whose keys are 1 to n is an array. */
final class MessagePackEncoder {
    private static final int DEPTH_MAX = 16;

    private final Call call;
    private final Bytes packed;

    MessagePackEncoder(Call call, Bytes packed) {
        this.call = call;
        this.packed = packed;
    }

    void add(Object value, int depth) {
        call.machine().work(1);
        if (value instanceof Text text) {
            addTextHeader(text.length());
            packed.add(text);
        } else if (value instanceof Boolean truth) {
            packed.add(truth ? 0xc3 : 0xc2);
        } else if (value instanceof Double number) {
            add(number.doubleValue());
        } else if (value instanceof Table table && depth < DEPTH_MAX) {
            add(table, depth + 1);
        } else {
            packed.add(0xc0);
        }
    }

    private void addTextHeader(int length) {
        if (length < 32) {
            packed.add(0xa0 | length);
            return;
        }
        int size = length <= 0xff ? 0 : length <= 0xffff ? 1 : 2;
        packed.add(0xd9 + size);
        addBytes(length, 1 << size);
    }

    private void addTableHeader(int count, int small, int large) {
        if (count < 16) {
            packed.add(small | count);
            return;
        }
        int size = count <= 0xffff ? 0 : 1;
        packed.add(large + size);
        addBytes(count, 2 << size);
    }

    private void addBytes(long value, int count) {
        for (int i = count - 1; i >= 0; i--) {
            packed.add((int) (value >> 8 * i));
        }
    }

    private void add(double number) {
        long integer = Numbers.toLong(number);
        if (integer == number) {
            addInteger(integer);
        } else if ((float) number == number) {
            packed.add(0xca);
            addBytes(Float.floatToIntBits((float) number), 4);
        } else {
            packed.add(0xcb);
            addBytes(Double.doubleToLongBits(number), 8);
        }
    }

    private void addInteger(long value) {
        if (value >= -32 && value <= 127) {
            packed.add((int) value);
            return;
        }
        int size = 0;
        while (size < 3 && !fits(value, 8 << size)) {
            size++;
        }
        packed.add((value < 0 ? 0xd0 : 0xcc) + size);
        addBytes(value, 1 << size);
    }

    private static boolean fits(long value, int bits) {
        return value < 0 ? value >= -(1L << (bits - 1)) : value < 1L << bits;
    }

    private void add(Table table, int depth) {
        int count = 0;
        boolean isArray = true;
        double largest = 0;
        for (int i = table.next(0); i > 0; i = table.next(i)) {
            count++;
            Object key = table.keyAt(i);
            isArray = isArray
                    && key instanceof Double index
                    && index > 0
                    && (int) (double) index == index;
            largest = isArray ? Math.max(largest, (Double) key) : 0;
        }
        call.machine().work(count);
        if (isArray && largest == count) {
            addTableHeader(count, 0x90, 0xdc);
            for (int i = 1; i <= count; i++) {
                add(table.get((double) i), depth);
            }
            return;
        }
        addTableHeader(count, 0x80, 0xde);
        for (int i = table.next(0); i > 0; i = table.next(i)) {
            add(table.keyAt(i), depth);
            add(table.valueAt(i), depth);
        }
    }
}
