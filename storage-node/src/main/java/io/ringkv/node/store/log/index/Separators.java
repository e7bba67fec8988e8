package io.ringkv.node.store.log.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A node of the {@link LeafDirectory}: values in the order of their separator keys. A search reads an array with the
 * {@linkplain PageKeys#head(byte[], int) heads} of the separators, and compares whole keys only where the heads are equal.
 */
final class Separators<T> {
    private final List<byte[]> separators = new ArrayList<>();
    private final List<T> values = new ArrayList<>();
    private long[] heads = {};

    /** The length of the prefix that all separators after the first share. The first is often empty, and is never compared. */
    private int prefixBytes;

    int size() {
        return values.size();
    }

    byte[] separator(int i) {
        return separators.get(i);
    }

    T value(int i) {
        return values.get(i);
    }

    /** Returns the number of the last separator that is not above the key; 0 if there is none. */
    int floor(byte[] key) {
        int last = size() - 1;
        int order = last == 0
                ? -1
                : Arrays.compareUnsigned(
                        key, 0, Math.min(key.length, prefixBytes), separator(1), 0, prefixBytes);
        if (order != 0) {
            return order < 0 ? 0 : last;
        }
        long head = PageKeys.head(key, prefixBytes);
        int base = 0;
        for (int size = last + 1; size > 1; size -= size >>> 1) {
            int half = size >>> 1;
            long difference = heads[base + half] - head;
            if (difference == 0) {
                difference = Arrays.compareUnsigned(separator(base + half), key) - 1L;
            }
            base += half & (int) (difference >> 63);
        }
        return base;
    }

    void add(int i, byte[] separator, T value) {
        int size = size();
        if (size == heads.length) {
            heads = Arrays.copyOf(heads, size + size / 2 + 1);
        }
        System.arraycopy(heads, i, heads, i + 1, size - i);
        separators.add(i, separator);
        values.add(i, value);
        updateHeads(i, Math.min(i + 1, size));
    }

    void remove(int i) {
        separators.remove(i);
        values.remove(i);
        System.arraycopy(heads, i + 1, heads, i, size() - i);
        updateHeads(0, 0);
    }

    /** Moves the upper half of the values to a new node. */
    Separators<T> split() {
        Separators<T> upper = new Separators<>();
        int half = size() / 2;
        for (int i = half; i < size(); i++) {
            upper.add(upper.size(), separator(i), value(i));
        }
        while (size() > half) {
            remove(size() - 1);
        }
        return upper;
    }

    /** Computes these heads, or all of them if the shared prefix has changed. */
    private void updateHeads(int first, int last) {
        int shared = size() < 3 ? 0 : Arrays.mismatch(separator(1), separator(size() - 1));
        boolean isSame = shared == prefixBytes;
        prefixBytes = shared;
        for (int i = isSame ? Math.max(1, first) : 1; i <= (isSame ? last : size() - 1); i++) {
            heads[i] = PageKeys.head(separator(i), shared);
        }
    }
}
