package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.pending.Operation;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Holds back this primary's writes: all of them while backups or live copies take a snapshot of all primaries (rule B3), and those that a search
 * index cannot keep up with. Reads continue, unless they would overtake a held write. A pause ends after a second, whatever happens to the other nodes.
 */
public final class WritePauses {
    public static final long TIMEOUT_NANOS = 1_000_000_000L;

    private final Rules rules;

    /** When each pause began, by the id of its backup or copy. */
    private final Map<String, Long> starts = new LinkedHashMap<>();

    private @Nullable Predicate<Operation> throttle;

    /** Whether held writes may be able to run, and so must be retried. */
    boolean isRelaxed;

    WritePauses(Rules rules) {
        this.rules = rules;
    }

    public void begin(long now, String id) {
        starts.put(id, now);
    }

    public boolean isOn(String id) {
        return starts.containsKey(id);
    }

    public void end(String id) {
        isRelaxed |= starts.remove(id) != null;
    }

    public boolean holdsAllWrites() {
        return !starts.isEmpty() && rules.isEnabled(Rule.B3);
    }

    /** Holds back the writes for which the condition is true; none for null. */
    public void throttle(@Nullable Predicate<Operation> mustWait) {
        throttle = mustWait;
        isRelaxed = true;
    }

    boolean holds(Operation write) {
        return holdsAllWrites() || throttle != null && throttle.test(write);
    }

    void tick(long now) {
        starts.values().removeIf(start -> now - start >= TIMEOUT_NANOS);
    }
}
