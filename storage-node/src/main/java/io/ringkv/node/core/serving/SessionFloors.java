package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.takeover.RoleKeeper;

/**
 * Raises the session floors of this node's own slots (rule I2), which limits the age of kept request ids. It checks all
 * slots four times in the life of a session, a few at a time. Only a slot with outdated ids gets a new floor.
 */
public final class SessionFloors {
    private static final int PASSES_IN_A_LIFE = 4;

    private final RolePasses passes;
    private final Writes writes;
    private final AgreedClock clock;
    private final long lifeMs;

    public SessionFloors(
            RoleKeeper roleKeeper, Writes writes, AgreedClock clock, NodeTiming timing) {
        this.passes = new RolePasses(
                roleKeeper, timing.housekeeping().sessionLifeNanos() / PASSES_IN_A_LIFE);
        this.writes = writes;
        this.clock = clock;
        this.lifeMs = timing.housekeeping().sessionLifeNanos() / 1_000_000;
    }

    public void tick(long now) {
        long floor = clock.floorMillis(now) - lifeMs;
        for (PrimaryRole role : passes.due(now)) {
            // The check is needed because ids below the floor may still seem to be kept, and the
            // coordinators' clock may go back a little.
            boolean isHigher = floor > role.slot().marks().floorMs();
            if (role.active()
                    && isHigher
                    && !writes.isTaken(role)
                    && role.slot().oldestSessionMs() < floor) {
                writes.raise(role, role.slot().marks().withFloor(floor));
            }
        }
    }
}
