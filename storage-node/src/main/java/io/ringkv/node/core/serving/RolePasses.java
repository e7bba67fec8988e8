package io.ringkv.node.core.serving;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.takeover.RoleKeeper;

import java.util.List;

/** Passes over all slots that this node leads, repeatedly and a few at a time. */
final class RolePasses {
    private static final int STEPS = 64;

    private final RoleKeeper roleKeeper;
    private final long stepNanos;
    private int step;
    private long nextAt;

    /** @param passNanos the duration of one pass over all slots */
    RolePasses(RoleKeeper roleKeeper, long passNanos) {
        this.roleKeeper = roleKeeper;
        this.stepNanos = passNanos / STEPS;
    }

    /** Takes a step in each tick, and so a few seconds for a pass. */
    static RolePasses quick(RoleKeeper roleKeeper) {
        return new RolePasses(roleKeeper, 0);
    }

    /** Returns the roles whose turn has come; usually none. */
    List<PrimaryRole> due(long now) {
        if (now < nextAt) {
            return List.of();
        }
        nextAt = now + stepNanos;
        step = (step + 1) % STEPS;
        List<PrimaryRole> all = roleKeeper.all();
        int from = (int) ((long) all.size() * step / STEPS);
        int to = (int) ((long) all.size() * (step + 1) / STEPS);
        return all.subList(from, to);
    }
}
