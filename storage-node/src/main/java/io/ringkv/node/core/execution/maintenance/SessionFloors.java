package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.execution.append.InternalWrites;
import io.ringkv.node.core.replication.primary.PrimaryRole;

/**
 * Raises the session floors of the slots that this node leads (rule I2). Request ids of sessions created before the
 * floor are dropped, which limits their age. All slots are checked four times per session lifetime, a few at a time.
 * Only a slot with outdated ids gets a new floor, which is its task.
 */
final class SessionFloors extends SlotJob<Long> {
    private static final int PASSES_PER_LIFETIME = 4;
    private static final int SLOTS_PER_TURN = 32;

    private final RolePasses passes;
    private final InternalWrites writes;
    private final ClusterClock clock;
    private final long lifetimeMs;

    SessionFloors(MaintenanceContext context, SlotClaims claims) {
        super(claims, SLOTS_PER_TURN, new CollectorPace(Integer.MAX_VALUE));
        long lifetimeNanos = context.config().timing().housekeeping().sessionLifeNanos();
        this.passes = new RolePasses(context.roles(), lifetimeNanos / PASSES_PER_LIFETIME);
        this.writes = context.writes().internal;
        this.clock = context.clock();
        this.lifetimeMs = lifetimeNanos / 1_000_000;
    }

    @Override
    void findWork(long now) {
        long floor = clock.millisForSessionFloor(now) - lifetimeMs;
        for (PrimaryRole role : passes.due(now)) {
            if (role.slot().oldestSessionMs() < floor) {
                enqueue(role, () -> floor);
            }
        }
    }

    @Override
    long workCaused() {
        return 0;
    }

    @Override
    int step(long now, PrimaryRole role, Long floor, int rowsMax) {
        // The floor must only rise. oldestSessionMs may still reflect ids that were already
        // dropped, and the coordinators' clock may go back a little.
        if (floor > role.slot().watermarks().floorMs()) {
            writes.raiseWatermark(role, role.slot().watermarks().withFloor(floor));
        }
        finish(role);
        return 1;
    }

    @Override
    long backlogOf(PrimaryRole role, Long floor) {
        return role.slot().requestIds();
    }
}
