package io.ringkv.simulation.check;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.NodeBacklog;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import java.util.List;

/** A condition that must hold after every event. It throws {@link SafetyViolation} at the event that breaks it. */
public abstract class Invariant {
    final SafetyViolation broken(String how) {
        return new SafetyViolation(getClass().getSimpleName() + ": " + how);
    }

    static Version newer(Version one, Version other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** A disk stored a row. */
    void stored(StoredRow row) {}

    /** A disk removed the row of the key with this name. */
    void removed(Disk disk, String key) {}

    /** A request for a key arrived at a node. */
    void requested(Request request) {}

    /** A node replied to a client's request. */
    void replied(CompletedRequest replied) {}

    /** The coordinator has committed this assignment for these slots. */
    void assigned(View.AssignedSlots assignedSlots) {}

    /** A node reports to the coordinator that it now serves slots in these terms. */
    void activated(String node, List<SlotTerms.Entry> terms) {}

    /** A node finished an event loop turn with this backlog. */
    void turnEnded(String node, NodeBacklog backlog) {}
}
