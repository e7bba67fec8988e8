package io.ringkv.coordinator.core.liveness;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members to which a node has no connection, according to its heartbeats. A connection may be restored before the
 * next heartbeat, so only members named twice in a row count.
 */
public final class UnconnectedPeers {
    /** A node sends this when the list is too long. All other nodes then count as unconnected. */
    private static final String TOO_MANY = "*";

    private @Nullable Set<String> last;
    private Set<String> confirmed = new TreeSet<>();
    private boolean known;

    public void report(List<String> ids) {
        Set<String> before = last;
        known = before != null;
        last = new TreeSet<>(ids);
        confirmed = new TreeSet<>(ids);
        confirmed.retainAll(before == null ? List.of() : before);
    }

    /** Forgets the reports after a new connection or a restart of the node. */
    public void forget() {
        last = null;
        confirmed = new TreeSet<>();
        known = false;
    }

    /** Returns false until the node has reported twice. */
    public boolean isKnown() {
        return known;
    }

    boolean has(String id) {
        return confirmed.contains(id) || confirmed.contains(TOO_MANY);
    }

    public boolean hasAny() {
        return !confirmed.isEmpty();
    }

    /** Returns the names for display. */
    @Override
    public String toString() {
        return confirmed.contains(TOO_MANY) ? "most other nodes" : String.join(", ", confirmed);
    }
}
