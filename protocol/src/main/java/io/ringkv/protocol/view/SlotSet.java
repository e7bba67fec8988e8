package io.ringkv.protocol.view;

import io.ringkv.hashing.Slots;

import java.util.BitSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * An immutable set of slots. Text form: ranges in ascending order, {@code 0-12,15,20-33}; {@code -} for the empty set.
 */
public final class SlotSet {
    public static final int SLOTS = Slots.ALL;

    private static final int UNKNOWN = -2;

    public static final SlotSet NONE = new SlotSet(new BitSet(0));

    public static final SlotSet ALL = parse("0-" + (SLOTS - 1));

    /** The 16,384 hash slots of database 0, which are the slots that Redis Cluster clients know. */
    public static final SlotSet HASH_SLOTS = parse("0-" + (Slots.COUNT - 1));

    private final BitSet bits;

    /** The lowest slot, computed lazily and cached, because sets are sorted by it. */
    private int first = UNKNOWN;

    private SlotSet(BitSet bits) {
        this.bits = bits;
    }

    public static SlotSet of(BitSet bits) {
        if (bits.length() > SLOTS) {
            throw new IllegalArgumentException(
                    "slot " + (bits.length() - 1) + " is not below " + SLOTS);
        }
        return new SlotSet((BitSet) bits.clone());
    }

    public static SlotSet parse(String text) {
        BitSet bits = new BitSet(SLOTS);
        if (!text.equals("-")) {
            for (String range : text.split(",", -1)) {
                int dash = range.indexOf('-');
                int from = Integer.parseInt(dash < 0 ? range : range.substring(0, dash));
                int to = dash < 0 ? from : Integer.parseInt(range.substring(dash + 1));
                if (from < 0 || to < from || to >= SLOTS) {
                    throw new IllegalArgumentException("not a range of slots: " + range);
                }
                bits.set(from, to + 1);
            }
        }
        return new SlotSet(bits);
    }

    public SlotSet union(SlotSet other) {
        BitSet both = (BitSet) bits.clone();
        both.or(other.bits);
        return new SlotSet(both);
    }

    public SlotSet intersection(SlotSet other) {
        BitSet both = (BitSet) bits.clone();
        both.and(other.bits);
        return new SlotSet(both);
    }

    public SlotSet without(SlotSet other) {
        BitSet rest = (BitSet) bits.clone();
        rest.andNot(other.bits);
        return new SlotSet(rest);
    }

    /** Adds these slots to a bit set, so that combining many sets allocates no intermediate ones. */
    public void addTo(BitSet target) {
        target.or(bits);
    }

    public void removeFrom(BitSet target) {
        target.andNot(bits);
    }

    public boolean intersects(SlotSet other) {
        return bits.intersects(other.bits);
    }

    /** Returns the lowest slot, or -1 for the empty set. */
    public int first() {
        int cached = first;
        if (cached == UNKNOWN) {
            cached = bits.nextSetBit(0);
            first = cached;
        }
        return cached;
    }

    /** Returns the lowest slot for which the condition holds, or -1 if there is none. */
    public int firstMatching(IntPredicate condition) {
        int slot = bits.nextSetBit(0);
        while (slot >= 0 && !condition.test(slot)) {
            slot = bits.nextSetBit(slot + 1);
        }
        return slot;
    }

    /** Returns for how many slots the condition holds. */
    public int count(IntPredicate condition) {
        int[] counted = {0};
        forEach(slot -> counted[0] += condition.test(slot) ? 1 : 0);
        return counted[0];
    }

    public boolean contains(int slot) {
        return bits.get(slot);
    }

    public boolean isEmpty() {
        return bits.isEmpty();
    }

    public int size() {
        return bits.cardinality();
    }

    /**
     * Visits the slots in ascending order, one word of the bit set at a time. Adjacent slots are usually in different
     * sets, so there are no long runs to exploit.
     */
    public void forEach(IntConsumer action) {
        long[] words = bits.toLongArray();
        for (int i = 0; i < words.length; i++) {
            for (long left = words[i]; left != 0; left &= left - 1) {
                action.accept(i * Long.SIZE + Long.numberOfTrailingZeros(left));
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SlotSet set && set.bits.equals(bits);
    }

    @Override
    public int hashCode() {
        return bits.hashCode();
    }

    @Override
    public String toString() {
        if (bits.isEmpty()) {
            return "-";
        }
        StringBuilder text = new StringBuilder();
        for (int from = bits.nextSetBit(0); from >= 0; ) {
            int end = bits.nextClearBit(from);
            text.append(text.length() == 0 ? "" : ",").append(from);
            if (end - 1 > from) {
                text.append('-').append(end - 1);
            }
            from = bits.nextSetBit(end);
        }
        return text.toString();
    }
}
