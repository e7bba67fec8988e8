package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.replication.primary.PrimaryRole;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The log positions at which clients have watched missing keys. Such a key is known to be unchanged only while the later
 * tombstones of its slot are kept (rule G7). A primary does not learn when a watch ends, so each counts for one to two periods.
 */
public final class WatchedSlots {
    private static final long PERIOD_NANOS = 60_000_000_000L;

    // The position of each role's first watch in this period, and in the one before
    private Map<PrimaryRole, Long> current = new LinkedHashMap<>();
    private Map<PrimaryRole, Long> previous = new LinkedHashMap<>();
    private long periodEnd = Long.MIN_VALUE;

    public void add(PrimaryRole role) {
        current.putIfAbsent(role, role.lastSequence());
    }

    /** Returns the sequence above which the role's tombstones are needed. */
    public long oldest(PrimaryRole role) {
        return previous.getOrDefault(role, current.getOrDefault(role, Long.MAX_VALUE));
    }

    public void tick(long now) {
        if (now >= periodEnd) {
            periodEnd = now + PERIOD_NANOS;
            previous = current;
            current = new LinkedHashMap<>();
        }
    }
}
