package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * The hash part of a table, as in ltable.c: chained scatter in one array, with Brent's variation. A key that occupies
 * another key's main position is moved. Keys stay after their value is removed, so that a loop may delete entries while
 * iterating.
 */
final class Nodes {
    static final long ENTRY_BYTES = 64;
    static final Nodes NONE = new Nodes(0);

    private final Object[] keys;
    private final Object[] values;
    /** The index of the next key of a chain, plus 1. */
    private final int[] next;

    private int lastFree;

    private Nodes(int size) {
        keys = new Object[size];
        values = new Object[size];
        next = new int[size];
        Arrays.fill(keys, NIL);
        Arrays.fill(values, NIL);
        lastFree = size;
    }

    static Nodes ofSize(int minSize, Memory memory) {
        if (minSize == 0) {
            return NONE;
        }
        int size = minSize == 1 ? 1 : Integer.highestOneBit(minSize - 1) << 1;
        memory.charge(size * ENTRY_BYTES);
        return new Nodes(size);
    }

    /** Takes the layout of nodes of the same size. Returns false if a key has an id, because its copy gets another one. */
    boolean tryCopyFrom(Nodes original, UnaryOperator<Object> copy) {
        if (Arrays.stream(original.keys)
                .anyMatch(key -> key instanceof Table
                        || key instanceof Function
                        || key instanceof Coroutine)) {
            return false;
        }
        Arrays.setAll(keys, i -> copy.apply(original.keys[i]));
        Arrays.setAll(values, i -> copy.apply(original.values[i]));
        System.arraycopy(original.next, 0, next, 0, next.length);
        lastFree = original.lastFree;
        return true;
    }

    boolean isEmpty() {
        return keys.length == 0;
    }

    int size() {
        return keys.length;
    }

    Object key(int index) {
        return keys[index];
    }

    Object value(int index) {
        return values[index];
    }

    void setValue(int index, Object value) {
        values[index] = value;
    }

    Object get(Object key) {
        int index = find(key);
        return index < 0 ? NIL : values[index];
    }

    int find(Object key) {
        if (keys.length == 0 || key == NIL) {
            return -1;
        }
        int index = mainPosition(key);
        while (index >= 0) {
            if (same(keys[index], key)) {
                return index;
            }
            index = next[index] - 1;
        }
        return -1;
    }

    private static boolean same(Object one, Object other) {
        return one == other
                || (one instanceof Text text && text.equals(other))
                || (one instanceof Double number
                        && other instanceof Double another
                        && number.doubleValue() == another.doubleValue())
                || (one instanceof Boolean && one.equals(other));
    }

    /** Adds a new key; false if the array is full. */
    boolean add(Object key, Object value) {
        if (keys.length == 0) {
            return false;
        }
        int position = mainPosition(key);
        if (values[position] != NIL) {
            int free = free();
            if (free < 0) {
                return false;
            }
            int other = mainPosition(keys[position]);
            if (other == position) {
                next[free] = next[position];
                next[position] = free + 1;
                position = free;
            } else {
                while (next[other] != position + 1) {
                    other = next[other] - 1;
                }
                next[other] = free + 1;
                keys[free] = keys[position];
                values[free] = values[position];
                next[free] = next[position];
                next[position] = 0;
            }
        }
        keys[position] = key;
        values[position] = value;
        return true;
    }

    private int free() {
        while (lastFree > 0) {
            lastFree--;
            if (keys[lastFree] == NIL) {
                return lastFree;
            }
        }
        return -1;
    }

    private int mainPosition(Object key) {
        int size = keys.length;
        if (key instanceof Text text) {
            return text.hashCode() & (size - 1);
        }
        if (key instanceof Boolean truth) {
            return (truth ? 1 : 0) & (size - 1);
        }
        if (key instanceof Double number) {
            double value = number;
            if (value == 0) {
                return 0;
            }
            long bits = Double.doubleToRawLongBits(value);
            return Integer.remainderUnsigned((int) bits + (int) (bits >>> 32), (size - 1) | 1);
        }
        return Integer.remainderUnsigned(Values.number(key), (size - 1) | 1);
    }
}
