package io.ringkv.simulation.check;

import io.ringkv.node.core.NodeBacklog;
import io.ringkv.protocol.view.SlotTerms;
import io.ringkv.protocol.view.View;

import java.util.List;

/**
 * A condition that must hold after every event. It receives the events, and throws {@link Broken} if it does not hold.
 */
public abstract class Invariant {
    /** Thrown at the very event that broke an invariant. */
    public static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Broken(Invariant invariant, String how) {
            super(invariant.getClass().getSimpleName() + ": " + how);
        }
    }

    final Broken broken(String how) {
        return new Broken(this, how);
    }

    /** A disk stored a row. */
    void stored(StoredRow row) {}

    /** A node replied to a client's request. */
    void replied(CompletedRequest replied) {}

    /** The coordinator has committed this assignment for these slots. */
    void assigned(View.AssignedSlots assignedSlots) {}

    /** A node reports to the coordinator that it now serves slots in these terms. */
    void activated(String node, List<SlotTerms.Entry> terms) {}

    /** A node finished an event loop turn with this backlog. */
    void turnEnded(String node, NodeBacklog backlog) {}
}
