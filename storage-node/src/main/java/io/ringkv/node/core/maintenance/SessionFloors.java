package io.ringkv.node.core.maintenance;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.recovery.PrimaryRoles;
import io.ringkv.node.core.write.WritePath;

/**
 * Raises the session floors of the slots that this node leads (rule I2). Request ids of sessions created before the
 * floor are dropped, which limits their age. All slots are checked four times per session lifetime, a few at a time.
 * Only a slot with outdated ids gets a new floor.
 */
public final class SessionFloors {
    private static final int PASSES_PER_LIFETIME = 4;

    private final RolePasses passes;
    private final WritePath writes;
    private final ClusterClock clock;
    private final long lifetimeMs;

    public SessionFloors(
            PrimaryRoles roles, WritePath writes, ClusterClock clock, NodeTiming timing) {
        this.passes = new RolePasses(
                roles, timing.housekeeping().sessionLifeNanos() / PASSES_PER_LIFETIME);
        this.writes = writes;
        this.clock = clock;
        this.lifetimeMs = timing.housekeeping().sessionLifeNanos() / 1_000_000;
    }

    public void tick(long now) {
        long floor = clock.millisForSessionFloor(now) - lifetimeMs;
        for (PrimaryRole role : passes.due(now)) {
            // The floor must only rise. oldestSessionMs may still reflect ids that were already
            // dropped, and the coordinators' clock may go back a little.
            boolean isHigher = floor > role.slot().watermarks().floorMs();
            if (role.active()
                    && isHigher
                    && !writes.isLocked(role)
                    && role.slot().oldestSessionMs() < floor) {
                writes.internal.raiseWatermark(role, role.slot().watermarks().withFloor(floor));
            }
        }
    }
}
