package io.ringkv.model.cluster;

import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A map from slot to value; some slots have no value. Usually there are many slots and few distinct values, so a change
 * is computed once for all slots with the same value. No call costs more than one pass over the slots, even if each has
 * a value of its own.
 */
public final class SlotMap<V> {
    private final Map<V, BitSet> slotsOf = new LinkedHashMap<>();
    private final List<@Nullable V> bySlot = new ArrayList<>(SlotSet.SLOTS);

    public SlotMap() {
        clear();
    }

    public void clear() {
        slotsOf.clear();
        bySlot.clear();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            bySlot.add(null);
        }
    }

    public @Nullable V get(int slot) {
        return bySlot.get(slot);
    }

    /** Returns the slots that have a value. */
    public SlotSet slots() {
        BitSet all = new BitSet(SlotSet.SLOTS);
        slotsOf.values().forEach(all::or);
        return SlotSet.of(all);
    }

    /** Returns the slots whose value matches. The predicate is called once for each distinct value. */
    public SlotSet where(Predicate<V> predicate) {
        BitSet found = new BitSet(SlotSet.SLOTS);
        slotsOf.forEach((value, slots) -> {
            if (predicate.test(value)) {
                found.or(slots);
            }
        });
        return SlotSet.of(found);
    }

    public void put(SlotSet slots, V value) {
        if (slots.isEmpty()) {
            return;
        }
        groupByValue(slots)
                .forEach((before, valueSlots) -> slotsOf.computeIfPresent(before, (v, all) -> {
                    all.andNot(valueSlots);
                    return all.isEmpty() ? null : all;
                }));
        slots.addTo(slotsOf.computeIfAbsent(value, v -> new BitSet(SlotSet.SLOTS)));
        slots.forEach(slot -> bySlot.set(slot, value));
    }

    /**
     * Changes the values of these slots. The function is called once for each distinct value; slots without a value are
     * skipped.
     */
    public void replace(SlotSet slots, UnaryOperator<V> change) {
        groupByValue(slots).forEach((value, valueSlots) -> {
            V changed = change.apply(value);
            if (!changed.equals(value)) {
                put(SlotSet.of(valueSlots), changed);
            }
        });
    }

    /** Visits each value with its non-empty set of slots. */
    public void forEach(BiConsumer<V, SlotSet> action) {
        slotsOf.forEach((value, slots) -> action.accept(value, SlotSet.of(slots)));
    }

    /** Groups the slots by the result of applying the function to their values. */
    public <W> Map<W, SlotSet> groups(Function<V, W> classifier) {
        Map<W, BitSet> byKey = new LinkedHashMap<>();
        slotsOf.forEach((value, slots) -> byKey.computeIfAbsent(
                        classifier.apply(value), groupKey -> new BitSet(SlotSet.SLOTS))
                .or(slots));
        Map<W, SlotSet> groups = new LinkedHashMap<>();
        byKey.forEach((groupKey, slots) -> groups.put(groupKey, SlotSet.of(slots)));
        return groups;
    }

    private Map<V, BitSet> groupByValue(SlotSet slots) {
        ValueGrouper groupByValue = new ValueGrouper();
        slots.forEach(groupByValue);
        return groupByValue.found;
    }

    /** Groups slots by value. Adjacent slots usually have the same value, so the next slot rarely needs a look-up. */
    private final class ValueGrouper implements IntConsumer {
        final Map<V, BitSet> found = new LinkedHashMap<>();
        private @Nullable V last;
        private BitSet slotsOfLast = new BitSet();

        @Override
        public void accept(int slot) {
            V value = bySlot.get(slot);
            if (value != null) {
                if (value != last) {
                    last = value;
                    slotsOfLast = found.computeIfAbsent(value, v -> new BitSet(SlotSet.SLOTS));
                }
                slotsOfLast.set(slot);
            }
        }
    }
}
