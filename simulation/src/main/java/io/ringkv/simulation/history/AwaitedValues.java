package io.ringkv.simulation.history;

import java.util.Arrays;

/**
 * The register values that pending accesses wait for in a configuration. Each of these values would let an access take
 * effect right away.
 */
final class AwaitedValues {
    private int[] swapped = new int[8];
    private int[] read = new int[8];
    private int swaps;
    private int reads;
    private int excludedValue;
    private boolean hasExcludedValue;
    private boolean acceptsAnyValue;

    void clear() {
        swaps = 0;
        reads = 0;
        hasExcludedValue = false;
        acceptsAnyValue = false;
    }

    void add(RegisterAccess access) {
        switch (access.kind()) {
            case WRITE -> {}
            case READ -> {
                read = reads < read.length ? read : Arrays.copyOf(read, 2 * reads);
                read[reads++] = access.observes();
            }
            case SWAP -> {
                swapped = swaps < swapped.length ? swapped : Arrays.copyOf(swapped, 2 * swaps);
                swapped[swaps++] = access.observes();
            }
            case DIFFERS -> {
                acceptsAnyValue |= hasExcludedValue && excludedValue != access.observes();
                excludedValue = access.observes();
                hasExcludedValue = true;
            }
        }
    }

    boolean includes(int value) {
        return acceptsAnyValue
                || hasExcludedValue && excludedValue != value
                || contains(read, reads, value)
                || isAwaitedBySwap(value);
    }

    /** Whether a compare-and-set waits for the value. */
    boolean isAwaitedBySwap(int value) {
        return contains(swapped, swaps, value);
    }

    private static boolean contains(int[] values, int count, int value) {
        for (int i = 0; i < count; i++) {
            if (values[i] == value) {
                return true;
            }
        }
        return false;
    }
}
