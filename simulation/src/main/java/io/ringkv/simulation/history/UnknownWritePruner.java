package io.ringkv.simulation.history;

import java.util.Arrays;
import java.util.List;

/**
 * Prunes writes with an unknown outcome that no linearization needs: every linearization with such a write is also
 * valid without it. Such a write can matter in two ways. A later access may observe its value. Or a compare-and-set may
 * fail because the write replaced the expected value. If neither can follow, the write is removed. The search would
 * find the same result, at a higher cost.
 */
final class UnknownWritePruner {
    private final List<RegisterAccess> accesses;
    private final long[] lastRequired;
    private final long[] lastConflictByValue;
    private long lastConflict = Long.MIN_VALUE;

    UnknownWritePruner(List<RegisterAccess> accesses, int values) {
        this.accesses = accesses;
        lastRequired = new long[values];
        lastConflictByValue = new long[values];
        Arrays.fill(lastRequired, Long.MIN_VALUE);
        Arrays.fill(lastConflictByValue, Long.MIN_VALUE);
    }

    void prune() {
        for (RegisterAccess access : accesses) {
            long until = access.known() ? access.operation().returned() : Long.MAX_VALUE;
            if (access.requiresValue() && access.observes() < lastRequired.length) {
                lastRequired[access.observes()] = Math.max(lastRequired[access.observes()], until);
            } else if (access.kind() == RegisterAccess.Kind.DIFFERS) {
                lastConflictByValue[access.observes()] =
                        Math.max(lastConflictByValue[access.observes()], until);
                lastConflict = Math.max(lastConflict, until);
            }
        }
        accesses.removeIf(access -> !access.known() && !needed(access));
    }

    private boolean needed(RegisterAccess access) {
        long conflictUntil = access.kind() == RegisterAccess.Kind.SWAP
                ? lastConflictByValue[access.observes()]
                : lastConflict;
        return Math.max(conflictUntil, lastRequired[access.writes()])
                >= access.operation().called();
    }
}
