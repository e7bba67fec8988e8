package io.ringkv.coordinator.core.membership;

import io.ringkv.protocol.view.SlotSet;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Records since when each slot has been waiting. A slot that is added later does not restart the wait of the others.
 */
final class SlotWaits {
    private final NavigableMap<Long, SlotSet> bySince = new TreeMap<>();

    /** Replaces the set of waiting slots. Slots that were in it before keep their times. */
    void waiting(long now, SlotSet waiting) {
        SlotSet added = waiting.without(waitingSince(now));
        bySince.replaceAll((waitingSince, slots) -> slots.intersection(waiting));
        bySince.merge(now, added, SlotSet::union);
        bySince.values().removeIf(SlotSet::isEmpty);
    }

    /** Returns the slots that have been waiting since this time or longer. */
    SlotSet waitingSince(long time) {
        return bySince.headMap(time, true).values().stream().reduce(SlotSet.NONE, SlotSet::union);
    }

    void clear() {
        bySince.clear();
    }
}
