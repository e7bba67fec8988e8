package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.core.storage.slot.SlotCounts;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.protocol.record.Version;

import java.util.function.ToLongFunction;

/**
 * Purges the tombstones of the slots that this node leads, the oldest first (rule D1). A periodic pass removes those that every
 * replica has. A purge is a record in the slot's log, so the pass waits until a slot has many, unless the slot is small.
 * Tombstones above the {@link TombstoneLimit} wait neither for that pass nor for a replica that is down.
 */
final class Purges extends SlotJob<Purges.Task> {
    private static final int SMALL_SLOT_KEYS = 64;
    private static final int TOMBSTONES_PER_PURGE = 250;

    /** What the record of a purge costs, in rows. */
    private static final int ROWS_PER_RECORD = 2;

    /** Once the limit is exceeded, purges continue down to this part of it, so that each has something to remove. */
    private static final double LOW_WATERMARK = 0.75;

    /** Above this part of the limit, slots without new deletes are purged too, so that a busy one keeps its newest tombstones. */
    private static final double HIGH_WATERMARK = 0.875;

    private static final long RECOUNT_NANOS = 1_000_000_000L;

    static final class Task {
        boolean isPeriodic;
    }

    private final PrimaryRoles roles;
    private final RolePasses passes;
    private final TombstoneLimit limit;
    private final Rows rows;
    private final WritePath writes;
    private ToLongFunction<PrimaryRole> held = role -> Long.MAX_VALUE;
    private long recountAt;
    private long count;

    Purges(MaintenanceContext context, SlotClaims claims) {
        super(claims, TOMBSTONES_PER_PURGE, new CollectorPace(Integer.MAX_VALUE));
        this.roles = context.roles();
        this.passes = new RolePasses(
                roles, context.config().timing().housekeeping().purgeIntervalNanos());
        this.limit = new TombstoneLimit(context);
        this.rows = context.rows();
        this.writes = context.writes();
        writes.log.onTombstones(this::tombstonesChanged);
    }

    void holdAbove(ToLongFunction<PrimaryRole> sequence) {
        held = sequence;
    }

    long count() {
        return count;
    }

    private void tombstonesChanged(PrimaryRole role, long change) {
        limit.add(change);
        if (change > 0 && limit.isAbove(1) && excessOf(role) > 0) {
            // The new tombstones are not committed yet.
            enqueueForNextTick(role, Task::new);
        }
    }

    private long excessOf(PrimaryRole role) {
        return role.slot().counts().unpurged() - limit.shareOf(role);
    }

    @Override
    void findWork(long now) {
        limit.tick();
        writes.watched.tick(now);
        if (now >= recountAt) {
            recountAt = now + RECOUNT_NANOS;
            limit.recount();
            if (limit.isAbove(HIGH_WATERMARK)) {
                roles.all().stream()
                        .filter(role -> excessOf(role) > 0)
                        .forEach(role -> enqueue(role, Task::new));
            }
        }
        for (PrimaryRole role : passes.due(now)) {
            if (isWorthPurging(role.slot().counts())) {
                enqueue(role, Task::new).isPeriodic = true;
            }
        }
        if (limit.isAbove(1)) {
            pace.hurry();
        }
    }

    private static boolean isWorthPurging(SlotCounts counts) {
        return counts.unpurged() > 0
                && (counts.liveRows() < SMALL_SLOT_KEYS
                        || counts.tombstones() * TombstoneLimit.ROWS_PER_TOMBSTONE
                                >= counts.liveRows());
    }

    @Override
    long workCaused() {
        return (1 + ROWS_PER_RECORD) * writes.log.written().tombstones();
    }

    @Override
    int step(long now, PrimaryRole role, Task task, int rowsMax) {
        boolean obeysRule = role.rules().isEnabled(Rule.D1);
        if (limit.isAbove(LOW_WATERMARK) && excessOf(role) > 0) {
            long wanted = role.slot().counts().unpurged() - limit.shareOf(role) / 2;
            int purged = purge(
                    role,
                    obeysRule ? role.committedBeforeWritesAtLevelAll() : role.committed(),
                    (int) Math.min(wanted, TOMBSTONES_PER_PURGE));
            return purged == 0 ? 0 : ROWS_PER_RECORD + purged;
        }
        long replicated = obeysRule ? role.replicatedToAll() : role.committed();
        long through =
                Math.min(replicated, Math.min(held.applyAsLong(role), writes.watched.oldest(role)));
        int purged = task.isPeriodic ? purge(role, through, TOMBSTONES_PER_PURGE) : 0;
        if (purged < TOMBSTONES_PER_PURGE) {
            finish(role);
        }
        return purged == 0 ? 1 : ROWS_PER_RECORD + purged;
    }

    /**
     * Raises the slot's purge mark to the given sequence, or just above the oldest tombstones if there are too many.
     * Returns the number of tombstones purged.
     */
    private int purge(PrimaryRole role, long sequence, int tombstonesMax) {
        SlotWatermarks marks = role.slot().watermarks();
        Version wanted = new Version(role.term(), Math.max(0, sequence));
        if (sequence < 0 || wanted.compareTo(marks.purged()) <= 0) {
            return 0;
        }
        long before = role.slot().counts().unpurged();
        Version mark = TombstoneIndex.purgeWatermark(
                rows, role.slotNumber(), marks.purged(), wanted, tombstonesMax);
        writes.internal.raiseWatermark(role, marks.withPurged(mark));
        count++;
        return (int) (before - role.slot().counts().unpurged());
    }

    @Override
    long backlogOf(PrimaryRole role, Task task) {
        return limit.isAbove(1) ? Math.max(0, excessOf(role)) : 0;
    }
}
