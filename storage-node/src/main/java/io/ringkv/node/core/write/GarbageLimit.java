package io.ringkv.node.core.write;

import io.ringkv.node.core.primary.PrimaryRole;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the garbage of a slot that large operations lock one after the other, so that the collector never finds it unlocked.
 * If such a slot grows while it still has garbage, it is locked for the collector until it has shrunk again.
 */
public final class GarbageLimit {
    private final int growthMax;

    /** For each slot with garbage, the fewest pages that it has had when it was unlocked. */
    private final Map<PrimaryRole, Long> fewestPages = new LinkedHashMap<>();

    private final Map<Integer, PrimaryRole> locked = new LinkedHashMap<>();

    GarbageLimit(int growthMax) {
        this.growthMax = growthMax;
    }

    /** Call it when an operation has unlocked the slot, before the next one can lock it. */
    public void check(PrimaryRole role) {
        if (hasGarbage(role)) {
            long pages = role.slot().counts().pages();
            if (pages - fewestPages.merge(role, pages, Math::min) > growthMax) {
                locked.put(role.slotNumber(), role);
            }
        }
    }

    private static boolean hasGarbage(PrimaryRole role) {
        return role.slot().counts().garbageLists() > 0 && !role.hasEnded();
    }

    public boolean isLocked(int slot) {
        return !locked.isEmpty() && locked.containsKey(slot);
    }

    public boolean hasLockedSlots() {
        return !locked.isEmpty();
    }

    public List<PrimaryRole> lockedSlots() {
        return locked.isEmpty() ? List.of() : List.copyOf(locked.values());
    }

    /** Whether a locked slot still has more pages than before. */
    public boolean isExceeded(PrimaryRole role) {
        return hasGarbage(role)
                && role.slot().counts().pages() > fewestPages.getOrDefault(role, Long.MAX_VALUE);
    }

    public void unlock(PrimaryRole role) {
        locked.remove(role.slotNumber());
        if (!hasGarbage(role)) {
            fewestPages.remove(role);
        }
    }

    void tick() {
        fewestPages.keySet().removeIf(role -> !hasGarbage(role));
    }
}
