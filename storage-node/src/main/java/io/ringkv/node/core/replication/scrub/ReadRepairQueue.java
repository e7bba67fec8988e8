package io.ringkv.node.core.replication.scrub;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The slots for which reads at level {@code all} have requested a replica check, in request order. Each slot is queued
 * at most once, is checked at most once at a time, and has a cooldown of a second after a check. If the queue is full,
 * further slots are left to the regular scrub.
 */
public final class ReadRepairQueue implements SlotChecks.CheckSource {
    static final int SLOTS_MAX = 1_024;
    private static final long COOLDOWN_NANOS = 1_000_000_000L;

    private final Set<Integer> waiting = new LinkedHashSet<>();
    private final Set<Integer> inProgress = new LinkedHashSet<>();
    /** The end of each slot's cooldown, the earliest first. */
    private final Map<Integer, Long> coolingDown = new LinkedHashMap<>();
    /** Slots that were requested again during their check or cooldown. */
    private final Set<Integer> requestedAgain = new LinkedHashSet<>();

    /** Requests a check of the slot. */
    public void request(int slot) {
        if (inProgress.contains(slot) || coolingDown.containsKey(slot)) {
            requestedAgain.add(slot);
        } else if (waiting.size() < SLOTS_MAX) {
            waiting.add(slot);
        }
    }

    @Override
    public @Nullable Integer take(long now) {
        endCooldowns(now);
        Iterator<Integer> next = waiting.iterator();
        if (!next.hasNext() || inProgress.size() >= SLOTS_MAX) {
            return null;
        }
        Integer slot = next.next();
        next.remove();
        inProgress.add(slot);
        return slot;
    }

    private void endCooldowns(long now) {
        while (!coolingDown.isEmpty() && coolingDown.values().iterator().next() <= now) {
            Integer slot = coolingDown.keySet().iterator().next();
            coolingDown.remove(slot);
            if (requestedAgain.remove(slot)) {
                request(slot);
            }
        }
    }

    /** Finishes the check of a slot and starts its cooldown. */
    @Override
    public void finished(long now, int slot) {
        inProgress.remove(slot);
        coolingDown.put(slot, now + COOLDOWN_NANOS);
    }
}
