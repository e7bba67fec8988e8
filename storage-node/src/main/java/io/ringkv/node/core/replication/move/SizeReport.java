package io.ringkv.node.core.replication.move;

import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

/**
 * Reports to the coordinator the size of each slot of which this node is the primary. The coordinator uses the sizes to
 * estimate the cost of moves.
 */
public final class SizeReport {
    private static final long INTERVAL_NANOS = 10_000_000_000L;

    private final PrimaryRoles roles;
    private final CoordinatorLink coordinator;
    private long dueAt;

    public SizeReport(PrimaryRoles roles, CoordinatorLink coordinator) {
        this.roles = roles;
        this.coordinator = coordinator;
    }

    public void tick(long now) {
        if (!coordinator.registered()) {
            dueAt = now;
        } else if (now >= dueAt) {
            dueAt = now + INTERVAL_NANOS;
            byte[] sizes = SlotSizes.encode(sizes());
            coordinator.send(
                    coordinator.fromThisNode(Verb.SLOT_SIZES).value(sizes), (at, reply) -> {});
        }
    }

    private long[] sizes() {
        long[] sizes = new long[SlotSet.SLOTS];
        for (PrimaryRole role : roles.all()) {
            sizes[role.slot().number()] = role.slot().bytes();
        }
        return sizes;
    }
}
