package io.ringkv.protocol.view;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The assignment of each slot; immutable. There are many slots and few distinct assignments, so each assignment has a
 * number, and each slot stores the number of its assignment. Comparing or changing all slots examines each assignment
 * only once.
 */
final class Assignments {
    /** The number of a slot without an assignment. */
    private static final short UNASSIGNED = -1;

    /** Differs from every valid number and from the number of an unassigned slot. */
    private static final short UNKNOWN = -2;

    private static final Assignments NONE = none();

    /** Each assignment once, with its slots, ordered by first slot. */
    private final List<View.AssignedSlots> assignedSlots;

    /** For each slot, the index of its assignment in {@code assignedSlots}. */
    private final short[] numbers;

    /** For each assignment, its index in {@code assignedSlots}. */
    private final Map<Assignment, Short> numberOf;

    private Assignments(
            List<View.AssignedSlots> assignedSlots,
            short[] numbers,
            Map<Assignment, Short> numberOf) {
        this.assignedSlots = assignedSlots;
        this.numbers = numbers;
        this.numberOf = numberOf;
    }

    /**
     * Throws IllegalArgumentException if a slot is assigned twice.
     *
     * @param assignedSlots in any order; slots in none of them are unassigned
     */
    static Assignments of(List<View.AssignedSlots> assignedSlots) {
        return NONE.after(assignedSlots, SlotSet.NONE);
    }

    private static Assignments none() {
        short[] unassignedNumbers = new short[SlotSet.SLOTS];
        Arrays.fill(unassignedNumbers, UNASSIGNED);
        return new Assignments(List.of(), unassignedNumbers, numberOf(List.of()));
    }

    /**
     * Returns a copy in which some slots are reassigned, and others are unassigned. Throws IllegalArgumentException if
     * a slot is assigned twice.
     */
    Assignments after(List<View.AssignedSlots> changed, SlotSet unassigned) {
        BitSet affected = union(changed);
        unassigned.addTo(affected);
        if (affected.isEmpty()) {
            return this;
        }
        List<View.AssignedSlots> after = assignedSlotsAfter(SlotSet.of(affected), changed);
        Map<Assignment, Short> numberAfter = numberOf(after);
        short[] all = translated(numbers, numbersIn(numberAfter, UNASSIGNED));
        unassigned.forEach(slot -> all[slot] = UNASSIGNED);
        for (View.AssignedSlots assigned : changed) {
            short number = numberAfter.getOrDefault(assigned.assignment(), UNASSIGNED);
            assigned.slots().forEach(slot -> all[slot] = number);
        }
        return new Assignments(after, all, numberAfter);
    }

    private static BitSet union(List<View.AssignedSlots> assignedSlots) {
        BitSet union = new BitSet(SlotSet.SLOTS);
        int size = 0;
        for (View.AssignedSlots assigned : assignedSlots) {
            size += assigned.slots().size();
            assigned.slots().addTo(union);
        }
        if (union.cardinality() != size) {
            throw new IllegalArgumentException(
                    "slot " + firstDuplicate(assignedSlots) + " is assigned twice");
        }
        return union;
    }

    private static int firstDuplicate(List<View.AssignedSlots> assignedSlots) {
        BitSet before = new BitSet(SlotSet.SLOTS);
        int duplicate = -1;
        for (int i = 0; duplicate < 0 && i < assignedSlots.size(); i++) {
            duplicate = assignedSlots.get(i).slots().firstMatching(before::get);
            assignedSlots.get(i).slots().addTo(before);
        }
        return duplicate;
    }

    private List<View.AssignedSlots> assignedSlotsAfter(
            SlotSet affected, List<View.AssignedSlots> changed) {
        boolean[] losesSlots = new boolean[assignedSlots.size()];
        affected.forEach(slot -> {
            if (numbers[slot] != UNASSIGNED) {
                losesSlots[numbers[slot]] = true;
            }
        });
        Map<Assignment, View.AssignedSlots> after = new LinkedHashMap<>();
        for (int i = 0; i < losesSlots.length; i++) {
            View.AssignedSlots assigned = assignedSlots.get(i);
            after.put(
                    assigned.assignment(), losesSlots[i] ? without(assigned, affected) : assigned);
        }
        changed.forEach(
                assigned -> after.merge(assigned.assignment(), assigned, Assignments::joined));
        List<View.AssignedSlots> sorted = new ArrayList<>(after.values());
        sorted.removeIf(assigned -> assigned.slots().isEmpty());
        sorted.sort(Comparator.comparingInt(assigned -> assigned.slots().first()));
        return List.copyOf(sorted);
    }

    private static View.AssignedSlots without(View.AssignedSlots assigned, SlotSet affected) {
        return new View.AssignedSlots(assigned.assignment(), assigned.slots().without(affected));
    }

    private static View.AssignedSlots joined(View.AssignedSlots left, View.AssignedSlots right) {
        return new View.AssignedSlots(left.assignment(), left.slots().union(right.slots()));
    }

    private static Map<Assignment, Short> numberOf(List<View.AssignedSlots> assignedSlots) {
        Map<Assignment, Short> numberOf = new LinkedHashMap<>();
        for (View.AssignedSlots assigned : assignedSlots) {
            numberOf.put(assigned.assignment(), (short) numberOf.size());
        }
        return numberOf;
    }

    @Nullable
    Assignment get(int slot) {
        short number = numbers[slot];
        return number == UNASSIGNED ? null : assignedSlots.get(number).assignment();
    }

    /** Returns each assignment once, with its non-empty set of slots, ordered by first slot. */
    List<View.AssignedSlots> assignedSlots() {
        return assignedSlots;
    }

    /** Returns the slots whose assignment has changed or was removed. */
    SlotSet changedSince(Assignments before) {
        if (this == before) {
            return SlotSet.NONE;
        }
        short[] renumbered = translated(numbers, numbersIn(before.numberOf, UNKNOWN));
        return SlotSet.of(differingSlots(renumbered, before.numbers));
    }

    /** Maps each assignment number of this object to the number of the same assignment in another numbering. */
    private short[] numbersIn(Map<Assignment, Short> otherNumbering, short otherwise) {
        short[] mapping = new short[assignedSlots.size()];
        for (int i = 0; i < mapping.length; i++) {
            mapping[i] = otherNumbering.getOrDefault(assignedSlots.get(i).assignment(), otherwise);
        }
        return mapping;
    }

    private static short[] translated(short[] numbers, short[] table) {
        short[] translated = new short[numbers.length];
        for (int slot = 0; slot < numbers.length; slot++) {
            translated[slot] = numbers[slot] == UNASSIGNED ? UNASSIGNED : table[numbers[slot]];
        }
        return translated;
    }

    /** Compares 64 slots per word of the result, without a branch that the processor could mispredict. */
    private static BitSet differingSlots(short[] left, short[] right) {
        long[] words = new long[(left.length + Long.SIZE - 1) / Long.SIZE];
        for (int i = 0; i < words.length; i++) {
            long word = 0;
            int bits = Math.min(Long.SIZE, left.length - i * Long.SIZE);
            for (int bit = 0; bit < bits; bit++) {
                int slot = i * Long.SIZE + bit;
                word |= (left[slot] == right[slot] ? 0L : 1L) << bit;
            }
            words[i] = word;
        }
        return BitSet.valueOf(words);
    }
}
