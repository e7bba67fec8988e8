package io.ringkv.node.core.maintenance;

import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.recovery.PrimaryRoles;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.rows.TombstoneIndex;
import io.ringkv.node.core.slot.SlotCounts;
import io.ringkv.node.core.slot.SlotWatermarks;
import io.ringkv.node.core.write.WritePath;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Decides when the tombstones of the slots that this node leads are purged. Every voter and learner must first have
 * acknowledged them in this term (rule D1). Each interval covers all slots, a few at a time; a full node covers them
 * within seconds, since deleted keys free their index space only when they are purged. A purge is a record in the
 * slot's log, so it waits until there are many tombstones, unless the slot is small. It removes the oldest tombstones,
 * and the rest follow in the next ticks, so that no request is delayed. A slot from which values were evicted waits
 * neither for the interval nor for unreachable replicas: during their absence the store would fill up with tombstones.
 */
public final class Purges implements StatsSource {
    private static final int SMALL_SLOT_KEYS = 64;
    /** A slot is purged when it has one tombstone for this many keys. A higher share would waste space. */
    private static final int KEYS_PER_TOMBSTONE = 8;

    /** When space is short, a slot is purged early once it has one tombstone for this many bytes. */
    private static final int BYTES_PER_TOMBSTONE = 1_024;

    /** A backlog raises the rate in steps, so that the slots of a pass are spread over the ticks until the next ones are due. */
    private static final int TOMBSTONES_PER_TICK_STEP = 50;

    private static final int TOMBSTONES_PER_TICK_MAX = 1_000;

    private static final int TOMBSTONES_PER_PURGE = 250;

    private final RolePasses passes;
    private final RolePasses quickPasses;
    private final Set<PrimaryRole> purgeSoon = new LinkedHashSet<>();
    /** Slots whose purge is in progress: only their oldest tombstones are purged so far. */
    private final Set<PrimaryRole> inProgress = new LinkedHashSet<>();

    private final Rows rows;
    private final WritePath writes;
    private final Rules rules;
    private int tombstonesPerTick;
    private long purges;

    public Purges(PrimaryRoles roles, Rows rows, WritePath writes, NodeConfig config) {
        this.passes = new RolePasses(roles, config.timing().housekeeping().purgeIntervalNanos());
        this.quickPasses = RolePasses.quick(roles);
        this.rules = config.rules();
        this.rows = rows;
        this.writes = writes;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("purges", purges));
    }

    /** Schedules an early purge of the slot if it has many tombstones, because a store needs the space. */
    void purgeSoon(PrimaryRole role) {
        long tombstones = role.slot().counts().tombstones();
        if (hasManyTombstones(role.slot().counts())
                && tombstones * BYTES_PER_TOMBSTONE >= role.slot().bytes()) {
            purgeSoon.add(role);
        }
    }

    private static boolean hasManyTombstones(SlotCounts counts) {
        return counts.unpurged() > 0
                && counts.tombstones() * KEYS_PER_TOMBSTONE >= counts.liveRows();
    }

    public void tick(long now) {
        for (PrimaryRole role : (writes.admission.full() ? quickPasses : passes).due(now)) {
            SlotCounts counts = role.slot().counts();
            if (hasManyTombstones(counts)
                    || counts.unpurged() > 0 && counts.liveRows() < SMALL_SLOT_KEYS) {
                inProgress.add(role);
            }
        }
        tombstonesPerTick = inProgress.isEmpty()
                ? 0
                : Math.min(TOMBSTONES_PER_TICK_MAX, tombstonesPerTick + TOMBSTONES_PER_TICK_STEP);
        boolean isSpaceShort = writes.admission.full() || !purgeSoon.isEmpty();
        int budget = isSpaceShort ? TOMBSTONES_PER_TICK_MAX : tombstonesPerTick;
        for (Iterator<PrimaryRole> all = inProgress.iterator(); budget > 0 && all.hasNext(); ) {
            PrimaryRole role = all.next();
            long replicatedSequence =
                    rules.isEnabled(Rule.D1) ? role.replicatedToAll() : role.committed();
            int purged = purge(role, replicatedSequence);
            budget -= Math.max(1, purged);
            if (purged < TOMBSTONES_PER_PURGE) {
                all.remove();
            }
        }
        for (Iterator<PrimaryRole> urgent = purgeSoon.iterator();
                budget > 0 && urgent.hasNext(); ) {
            PrimaryRole role = urgent.next();
            int purged =
                    purge(role, Math.max(role.replicatedToAll(), role.replicatedToAllReachable()));
            budget -= Math.max(1, purged);
            if (purged > 0 && purged < TOMBSTONES_PER_PURGE
                    || role.hasEnded()
                    || !hasManyTombstones(role.slot().counts())) {
                urgent.remove();
            }
        }
    }

    /**
     * Raises the slot's purge mark to the given replicated sequence, or just above the oldest tombstones if there are
     * many. Returns the number of tombstones purged.
     */
    int purge(PrimaryRole role, long replicatedSequence) {
        Version mark = new Version(role.term(), Math.max(0, replicatedSequence));
        if (replicatedSequence < 0
                || !role.active()
                || role.switchingTerm()
                || role.hasEnded()
                || writes.isLocked(role)) {
            return 0;
        }
        SlotWatermarks marks = role.slot().watermarks();
        if (mark.compareTo(marks.purged()) <= 0) {
            return 0;
        }
        int slot = role.slot().number();
        long before = role.slot().counts().unpurged();
        writes.internal.raiseWatermark(
                role,
                marks.withPurged(TombstoneIndex.purgeWatermark(
                        rows, slot, marks.purged(), mark, TOMBSTONES_PER_PURGE)));
        purges++;
        return (int) (before - role.slot().counts().unpurged());
    }
}
