package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * A Lua table: the values of the keys 1 to n in an array, all others in {@link Nodes}. Both grow as in ltable.c of Lua
 * 5.1, since that determines the iteration order and the length of an array with holes, and scripts can observe both.
 */
public final class Table {
    private static final int ARRAY_BITS_MAX = 26;
    private static final Object[] NONE = {};
    private static final long ARRAY_ENTRY_BYTES = 24;
    private static final long OVERHEAD_BYTES = 64;

    private final Memory memory;
    private final int id;
    private Object[] array = NONE;
    private Nodes nodes = Nodes.NONE;
    private @Nullable Table metatable;
    private boolean readOnly;
    /** The last marking pass of {@link Memory} that visited this table. */
    int markedInPass;
    /** Set by each assignment, for {@link HeapCopy}. */
    boolean hasChanged;

    public Table(Memory memory) {
        this(memory, 0, 0);
    }

    public Table(Memory memory, int arraySize, int hashSize) {
        this.memory = memory;
        this.id = memory.nextId();
        memory.charge(OVERHEAD_BYTES);
        resize(arraySize, hashSize);
    }

    /** A deterministic substitute for the address that Redis would print. */
    public int id() {
        return id;
    }

    public @Nullable Table metatable() {
        return metatable;
    }

    public void setMetatable(@Nullable Table newValue) {
        metatable = newValue;
        hasChanged = true;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    public void setReadOnly(boolean newValue) {
        readOnly = newValue;
    }

    public Object get(Object key) {
        if (key instanceof Double index) {
            return get(index.doubleValue());
        }
        return nodes.get(key);
    }

    public Object get(double key) {
        int index = (int) key;
        if (index == key && index > 0 && index <= array.length) {
            return array[index - 1];
        }
        return nodes.isEmpty() ? NIL : nodes.get(key);
    }

    public Object get(String key) {
        return nodes.get(Text.of(key));
    }

    /** Sets a value, ignoring the metatable. The key must be neither nil nor NaN. */
    public void set(Object key, Object value) {
        hasChanged = true;
        if (key instanceof Double index) {
            int intKey = (int) index.doubleValue();
            if (intKey == index && intKey > 0 && intKey <= array.length) {
                array[intKey - 1] = value;
                return;
            }
        }
        int node = nodes.find(key);
        if (node >= 0) {
            nodes.setValue(node, value);
        } else if (!nodes.add(key, value)) {
            rehash(key);
            set(key, value);
        }
    }

    public void set(int key, Object value) {
        hasChanged = true;
        if (key > 0 && key <= array.length) {
            array[key - 1] = value;
        } else {
            set((Object) (double) key, value);
        }
    }

    public void set(String key, Object value) {
        set(Text.of(key), value);
    }

    /** Returns a border, as Lua's # does: some n that has a value while n + 1 has none. */
    public int length() {
        int end = array.length;
        if (end > 0 && array[end - 1] == NIL) {
            int present = 0;
            while (end - present > 1) {
                int middle = (present + end) >>> 1;
                if (array[middle - 1] == NIL) {
                    end = middle;
                } else {
                    present = middle;
                }
            }
            return present;
        }
        return nodes.isEmpty() ? end : lengthInHashPart(end);
    }

    private int lengthInHashPart(int from) {
        long present = from;
        long absent = from + 1L;
        while (get((double) absent) != NIL) {
            present = absent;
            absent *= 2;
        }
        while (absent - present > 1) {
            long middle = (present + absent) / 2;
            if (get((double) middle) == NIL) {
                absent = middle;
            } else {
                present = middle;
            }
        }
        return (int) present;
    }

    /** Returns a key's position in iteration order, for {@link #next}; -1 for an unknown key. */
    public int position(Object key) {
        if (key == NIL) {
            return 0;
        }
        if (key instanceof Double index) {
            int intKey = (int) index.doubleValue();
            if (intKey == index && intKey > 0 && intKey <= array.length) {
                return intKey;
            }
        }
        int node = nodes.find(key);
        return node < 0 ? -1 : array.length + node + 1;
    }

    /**
     * Returns the position of the next non-nil value after the given position, or 0 at the end. Positions start at 1.
     */
    public int next(int position) {
        for (int i = position; i < array.length; i++) {
            if (array[i] != NIL) {
                return i + 1;
            }
        }
        for (int i = Math.max(0, position - array.length); i < nodes.size(); i++) {
            if (nodes.value(i) != NIL) {
                return array.length + i + 1;
            }
        }
        return 0;
    }

    public Object keyAt(int position) {
        return position <= array.length
                ? (Object) (double) position
                : nodes.key(position - array.length - 1);
    }

    public Object valueAt(int position) {
        return position <= array.length
                ? array[position - 1]
                : nodes.value(position - array.length - 1);
    }

    /** Ensures that the array part has this length. */
    public void reserve(int arraySize) {
        if (arraySize > array.length) {
            resize(arraySize, nodes.size());
        }
    }

    /** Fills this empty table. Its iteration order is that of the original, unless keys are hashed by their ids. */
    void copyFrom(Table original, UnaryOperator<Object> copy) {
        readOnly = original.readOnly;
        metatable = original.metatable == null ? null : (Table) copy.apply(original.metatable);
        resize(original.array.length, original.nodes.size());
        Arrays.setAll(array, i -> copy.apply(original.array[i]));
        if (nodes.tryCopyFrom(original.nodes, copy)) {
            return;
        }
        for (int i = original.next(array.length); i > 0; i = original.next(i)) {
            Object key = copy.apply(original.keyAt(i));
            if (key != NIL) {
                set(key, copy.apply(original.valueAt(i)));
            }
        }
    }

    long size() {
        return OVERHEAD_BYTES + array.length * ARRAY_ENTRY_BYTES + nodes.size() * Nodes.ENTRY_BYTES;
    }

    private void resize(int arraySize, int hashSize) {
        Object[] oldArray = array;
        Nodes oldNodes = nodes;
        memory.charge(Math.max(0, arraySize - oldArray.length) * ARRAY_ENTRY_BYTES);
        nodes = Nodes.ofSize(hashSize, memory);
        if (arraySize != oldArray.length) {
            array = Arrays.copyOf(oldArray, arraySize);
            if (arraySize > oldArray.length) {
                Arrays.fill(array, oldArray.length, arraySize, NIL);
            }
        }
        for (int i = arraySize; i < oldArray.length; i++) {
            if (oldArray[i] != NIL) {
                set(i + 1, oldArray[i]);
            }
        }
        for (int i = oldNodes.size() - 1; i >= 0; i--) {
            if (oldNodes.value(i) != NIL) {
                set(oldNodes.key(i), oldNodes.value(i));
            }
        }
    }

    /** Chooses the largest array size that would be more than half used, and puts all other keys into the hash part. */
    private void rehash(Object added) {
        int[] counts = new int[ARRAY_BITS_MAX + 1];
        int total = 1;
        int integers = count(added, counts);
        for (int i = next(0); i > 0; i = next(i)) {
            integers += i <= array.length ? count(i, counts) : count(keyAt(i), counts);
            total++;
        }
        int size = 0;
        int inArray = 0;
        int below = 0;
        for (int bits = 0; bits < counts.length && (1 << bits) / 2 < integers; bits++) {
            below += counts[bits];
            if (counts[bits] > 0 && below > (1 << bits) / 2) {
                size = 1 << bits;
                inArray = below;
            }
            if (below == integers) {
                break;
            }
        }
        resize(size, total - inArray);
    }

    /** Returns 1 if the key could be in the array part, and otherwise 0. */
    private static int count(Object key, int[] counts) {
        return key instanceof Double index && index == index.intValue()
                ? count(index.intValue(), counts)
                : 0;
    }

    private static int count(int key, int[] counts) {
        if (key <= 0 || key > 1 << ARRAY_BITS_MAX) {
            return 0;
        }
        counts[32 - Integer.numberOfLeadingZeros(key - 1)]++;
        return 1;
    }
}
