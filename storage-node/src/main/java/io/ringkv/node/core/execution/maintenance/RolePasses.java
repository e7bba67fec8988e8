package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;

import java.util.List;

/** Iterates repeatedly over all slots that this node leads, a few at a time, for periodic maintenance. */
final class RolePasses {
    private static final int STEPS = 64;

    private final PrimaryRoles roles;
    private final long stepNanos;
    private int step;
    private long nextAt;

    /** @param passNanos the duration of one pass over all slots */
    RolePasses(PrimaryRoles roles, long passNanos) {
        this.roles = roles;
        this.stepNanos = passNanos / STEPS;
    }

    /** Returns an iteration that advances on every tick, so that a pass takes a few seconds. */
    static RolePasses quick(PrimaryRoles roles) {
        return new RolePasses(roles, 0);
    }

    /** Returns the primary roles that are due now; usually none. */
    List<PrimaryRole> due(long now) {
        if (now < nextAt) {
            return List.of();
        }
        nextAt = now + stepNanos;
        step = (step + 1) % STEPS;
        List<PrimaryRole> all = roles.all();
        int from = (int) ((long) all.size() * step / STEPS);
        int to = (int) ((long) all.size() * (step + 1) / STEPS);
        return all.subList(from, to);
    }
}
