package io.ringkv.search.document;

import java.util.Arrays;

/** A growing list of the positions of words. */
public final class Positions {
    private int[] positions = new int[1];
    private int size;

    public void add(int position) {
        if (size == positions.length) {
            positions = Arrays.copyOf(positions, 4 * size);
        }
        positions[size++] = position;
    }

    public int size() {
        return size;
    }

    public int get(int index) {
        return positions[index];
    }

    public void sort() {
        Arrays.sort(positions, 0, size);
    }

    public void clear() {
        size = 0;
    }
}
