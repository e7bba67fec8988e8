package io.ringkv.redis.collection;

import java.util.Arrays;

/**
 * Where the arrays and objects of a stored JSON text end. A path can then skip them, instead of scanning their text once
 * for each of its steps.
 */
final class JsonOutline {
    static final JsonOutline NONE = new JsonOutline(new int[0], new int[0]);

    /** Scanning a shorter array or object costs no more than looking it up. */
    private static final int CONTAINER_BYTES_MIN = 64;

    /** The outline takes at most half as much memory as its text. Only very deep nesting exceeds that. */
    private static final int TEXT_BYTES_PER_ENTRY = 4 * Integer.BYTES;

    private static final int NO_PARENT = -1;

    // The positions of the brackets, in the order of the opening ones
    private final int[] starts;
    private final int[] ends;

    private JsonOutline(int[] starts, int[] ends) {
        this.starts = starts;
        this.ends = ends;
    }

    static JsonOutline of(JsonText text) {
        int[] starts = new int[text.length() / CONTAINER_BYTES_MIN + 1];
        // While a container is open, this has the index of its parent.
        int[] ends = new int[starts.length];
        int count = 0;
        int open = NO_PARENT;
        byte[] bytes = text.bytes();
        for (int at = text.from(); at < text.to(); at++) {
            switch (bytes[at]) {
                case '"' -> at = text.endOfString(at) - 1;
                case '{', '[' -> {
                    if (count == starts.length) {
                        if (2 * count > text.length() / TEXT_BYTES_PER_ENTRY) {
                            return NONE;
                        }
                        starts = Arrays.copyOf(starts, 2 * count);
                        ends = Arrays.copyOf(ends, 2 * count);
                    }
                    starts[count] = at;
                    ends[count] = open;
                    open = count++;
                }
                case '}', ']' -> {
                    int closed = open;
                    open = ends[closed];
                    ends[closed] = at;
                    // The children of a short container have been dropped, so it is the last entry.
                    count = at - starts[closed] < CONTAINER_BYTES_MIN ? closed : count;
                }
                default -> {}
            }
        }
        return new JsonOutline(Arrays.copyOf(starts, count), Arrays.copyOf(ends, count));
    }

    /** Returns the position of the bracket that closes the one here; -1 if that is not known. */
    int endOf(int start) {
        int index = Arrays.binarySearch(starts, start);
        return index < 0 ? -1 : ends[index];
    }
}
