package io.ringkv.simulation.history;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * A state of the linearizability search: the value of the register, and two bits for each pending access, at the index
 * called its slot. An access is done once it is linearized. A write is covered if another write was linearized since
 * its call; it can then be treated as done right before that write.
 */
final class SearchState {
    private final int value;
    private final long[] slots;
    private final int hash;

    SearchState(int value, long[] slots) {
        this.value = value;
        this.slots = slots;
        hash = Arrays.hashCode(slots) * 31 + value;
    }

    /** Returns the initial state, in which no access is done, with capacity for this many pending accesses. */
    static SearchState initial(int value, int pendingMax) {
        return new SearchState(value, new long[2 * ((pendingMax + 63) / 64)]);
    }

    int value() {
        return value;
    }

    boolean done(int slot) {
        return (slots[slot >> 6] & 1L << slot) != 0;
    }

    boolean covered(int slot) {
        return (slots[slots.length / 2 + (slot >> 6)] & 1L << slot) != 0;
    }

    long[] copyOfSlots() {
        return slots.clone();
    }

    /** Marks an access as done, and clears its covered bit. */
    static void setDone(long[] slots, int slot) {
        slots[slot >> 6] |= 1L << slot;
        slots[slots.length / 2 + (slot >> 6)] &= ~(1L << slot);
    }

    static void setCovered(long[] slots, int slot) {
        slots[slots.length / 2 + (slot >> 6)] |= 1L << slot;
    }

    SearchState withValue(int newValue) {
        return new SearchState(newValue, slots);
    }

    SearchState without(int slot) {
        long[] rest = slots.clone();
        rest[slot >> 6] &= ~(1L << slot);
        rest[slots.length / 2 + (slot >> 6)] &= ~(1L << slot);
        return new SearchState(value, rest);
    }

    /**
     * Whether this state dominates the other: every continuation of the other is also possible from this one. For that,
     * this state must have the same reads done, or more. Each write must be in the same state or covered, which is
     * best, because a covered write can count as done or not.
     */
    boolean dominates(SearchState other, long[] writes, long[] swaps) {
        if (value != other.value) {
            return false;
        }
        int words = slots.length / 2;
        for (int i = 0; i < words; i++) {
            long fixed = swaps[i] | writes[i] & ~slots[words + i];
            boolean same = ((slots[i] ^ other.slots[i]) & fixed) == 0
                    && (other.slots[words + i] & fixed) == 0;
            long missing = other.slots[i] & ~slots[i] & ~writes[i] & ~swaps[i];
            if (!same || missing != 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SearchState that
                && hash == that.hash
                && value == that.value
                && Arrays.equals(slots, that.slots);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
