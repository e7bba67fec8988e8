package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Pauses this primary's writes while backups or live copies take a snapshot of all primaries (rule B3). A pause ends after a
 * second, whatever happens to the other nodes.
 */
public final class WritePauses {
    public static final long TIMEOUT_NANOS = 1_000_000_000L;

    private final Rules rules;
    private final SlotRequests slotRequests;

    /** When each pause began, by the id of its backup or copy. */
    private final Map<String, Long> starts = new LinkedHashMap<>();

    WritePauses(Rules rules, SlotRequests slotRequests) {
        this.rules = rules;
        this.slotRequests = slotRequests;
    }

    public void begin(long now, String id) {
        starts.put(id, now);
        if (rules.isEnabled(Rule.B3)) {
            slotRequests.holdWrites();
        }
    }

    public boolean isOn(String id) {
        return starts.containsKey(id);
    }

    public void end(long now, String id) {
        if (starts.remove(id) != null && starts.isEmpty()) {
            slotRequests.resumeWrites(now);
        }
    }

    void tick(long now) {
        if (starts.values().removeIf(start -> now - start >= TIMEOUT_NANOS) && starts.isEmpty()) {
            slotRequests.resumeWrites(now);
        }
    }
}
