package io.ringkv.node.core.sweep;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * The slots for which reads at level {@code all} have requested a replica check, in request order. Each slot is queued
 * at most once, is checked at most once at a time, and has a cooldown of a second after a check. If the queue is full,
 * further slots are left to the regular scrub.
 */
public final class AskedSlots {
    static final int SLOTS_MAX = 1_024;
    private static final long REST_NANOS = 1_000_000_000L;

    private final Set<Integer> waiting = new LinkedHashSet<>();
    private final Set<Integer> underWay = new LinkedHashSet<>();
    /** The end of each slot's cooldown, the earliest first. */
    private final Map<Integer, Long> resting = new LinkedHashMap<>();
    /** Slots that were requested again during their check or cooldown. */
    private final Set<Integer> again = new LinkedHashSet<>();

    /** Requests a check of the slot. */
    public void ask(int slot) {
        if (underWay.contains(slot) || resting.containsKey(slot)) {
            again.add(slot);
        } else if (waiting.size() < SLOTS_MAX) {
            waiting.add(slot);
        }
    }

    /** Returns the next slot, whose check starts now; null if there is none. */
    public @Nullable Integer take(long now) {
        endRests(now);
        Iterator<Integer> next = waiting.iterator();
        if (!next.hasNext() || underWay.size() >= SLOTS_MAX) {
            return null;
        }
        Integer slot = next.next();
        next.remove();
        underWay.add(slot);
        return slot;
    }

    private void endRests(long now) {
        Queue<Integer> rested = new ArrayDeque<>();
        for (Map.Entry<Integer, Long> rest : resting.entrySet()) {
            if (rest.getValue() > now) {
                break;
            }
            rested.add(rest.getKey());
        }
        for (Integer slot : rested) {
            resting.remove(slot);
            if (again.remove(slot)) {
                ask(slot);
            }
        }
    }

    /** Finishes the check of a slot and starts its cooldown. */
    public void over(long now, int slot) {
        underWay.remove(slot);
        resting.put(slot, now + REST_NANOS);
    }
}
