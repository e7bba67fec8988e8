package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.metadata.Metadata;

import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the slots with new terms that are not active yet, by primary. Every move causes a brief term recovery, which
 * operators need not see. Slots therefore count only if their node has been recovering slots for longer than a
 * threshold.
 */
public final class SlowRecoveries {
    private static final long THRESHOLD_NANOS = 1_000_000_000L;

    /** While slots move, new terms are planned, and follow each other closely. */
    private static final long THRESHOLD_WHILE_MOVING_NANOS = 10_000_000_000L;

    private final Metadata metadata;
    private final Map<String, Long> since = new TreeMap<>();
    private Map<String, Integer> slots = new TreeMap<>();
    private long countedVersion = -1;
    private long now;
    private boolean moving;
    private long movingUntil = Long.MIN_VALUE;

    public SlowRecoveries(Metadata metadata) {
        this.metadata = metadata;
    }

    public void tick(long at) {
        now = at;
        if (countedVersion != metadata.version()) {
            countedVersion = metadata.version();
            Map<String, Integer> before = slots;
            slots = metadata.recoveringSlots();
            // Fewer slots than before is progress, which restarts the timer.
            since.keySet()
                    .removeIf(node -> slots.getOrDefault(node, 0) < before.getOrDefault(node, 0));
            slots.keySet().forEach(node -> since.putIfAbsent(node, now));
            moving = metadata.view().assignedSlots().stream()
                    .anyMatch(assigned -> !assigned.assignment().next().isEmpty());
        }
        if (moving) {
            movingUntil = now + THRESHOLD_WHILE_MOVING_NANOS;
        }
    }

    /** Returns how many slots this node is recovering; 0 until the threshold has passed. */
    int overdueSlots(String node) {
        Long startedAt = since.get(node);
        long threshold = now < movingUntil ? THRESHOLD_WHILE_MOVING_NANOS : THRESHOLD_NANOS;
        return startedAt == null || now - startedAt < threshold ? 0 : slots.getOrDefault(node, 0);
    }
}
