package io.ringkv.node.core.execution.serving;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks which terms are old enough to have propagated to the other nodes. A client is only redirected to the primary
 * of such a term. In a newer term, a node that has the view and one that does not have it yet would redirect the client
 * to each other.
 */
final class PropagatedTerms {
    private static final long PROPAGATION_NANOS = 1_000_000_000L;

    private record Adopted(long at, long epoch) {}

    private final Deque<Adopted> recent = new ArrayDeque<>();
    private long propagatedEpoch;

    void adopted(long now, long epoch) {
        advance(now);
        recent.add(new Adopted(now, epoch));
    }

    boolean hasPropagated(long now, long term) {
        advance(now);
        return term <= propagatedEpoch;
    }

    private void advance(long now) {
        while (!recent.isEmpty() && now - recent.element().at() >= PROPAGATION_NANOS) {
            propagatedEpoch = recent.remove().epoch();
        }
    }
}
