package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.Reply;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Schedules all maintenance of the slots that this node leads. It runs on the event loop, so the work that each {@link SlotJob}
 * does for a turn's writes slows those writers. Slots that are always locked get their turns through {@link SlotClaims}.
 */
public final class Maintenance implements StatsSource {
    /** The work in claimed slots after which the remaining ones wait. */
    private static final int CLAIMED_ROWS_MAX = 4_096;

    private final MaintenanceContext context;
    private final SlotClaims claims;
    private final Expiries expiries;
    private final PageCollector pages;
    private final Purges purges;
    private final Evictions evictions;

    /** Each job can cause work for the later ones. */
    private final List<SlotJob<?>> jobs;

    private final BacklogTrend trend = new BacklogTrend();
    private boolean isWorking;

    public Maintenance(MaintenanceContext context, Expiries.OwnRequests ownRequests) {
        this.context = context;
        claims = new SlotClaims(context.writes(), context.config().bounds());
        expiries = new Expiries(context, claims, ownRequests);
        FlushedKeyCollector flushedKeys = new FlushedKeyCollector(context, claims);
        pages = new PageCollector(context, claims);
        purges = new Purges(context, claims);
        evictions = new Evictions(context, claims, expiries, pages, flushedKeys);
        jobs = List.of(new SessionFloors(context, claims), expiries, flushedKeys, pages, purges);
    }

    public Expiries expiries() {
        return expiries;
    }

    /** Keeps the tombstones above a sequence of each role's term, as for a replica that is behind; all of them if it is negative. */
    public void keepTombstonesAbove(ToLongFunction<PrimaryRole> sequence) {
        purges.holdAbove(sequence);
    }

    public void tick(long now) {
        boolean isSpaceShort = context.writes().admission.full();
        jobs.forEach(job -> job.tick(now, isSpaceShort));
        claims.tick();
        trend.tick(now, this::backlog);
    }

    private long backlog() {
        return jobs.stream().mapToLong(SlotJob::backlog).sum();
    }

    public boolean hasPendingWork() {
        boolean any = claims.holdsAny() || evictions.isBehind();
        for (int i = 0; i < jobs.size() && !any; i++) {
            any = jobs.get(i).hasPendingWork();
        }
        return any;
    }

    /** Works in the claimed slots that have been unlocked. Call it before their waiting requests are retried. */
    public void takeTurns(long now) {
        List<PrimaryRole> unlocked = isWorking ? List.of() : claims.unlocked();
        if (unlocked.isEmpty()) {
            return;
        }
        isWorking = true;
        evictions.slotsUnlocked(now);
        int rowsLeft = CLAIMED_ROWS_MAX;
        for (int i = 0; i < unlocked.size() && rowsLeft > 0; i++) {
            PrimaryRole role = unlocked.get(i);
            if (claims.isAvailable(role)) {
                claims.hold(role);
                rowsLeft -= Math.max(1, workOn(now, role));
            }
        }
        isWorking = false;
    }

    /** Does this turn's work. Returns whether that has unlocked a slot. */
    public boolean endTurn(long now) {
        isWorking = true;
        evictions.endTurn(now);
        for (int i = 0; i < jobs.size(); i++) {
            jobs.get(i).endTurn(now);
        }
        boolean hasUnlocked = claims.holdsAny() && continueInHeldSlots(now);
        isWorking = false;
        return hasUnlocked;
    }

    private boolean continueInHeldSlots(long now) {
        List<PrimaryRole> held = claims.held();
        int rowsLeft = CLAIMED_ROWS_MAX;
        for (int i = 0; i < held.size() && rowsLeft > 0; i++) {
            rowsLeft -= Math.max(1, workOn(now, held.get(i)));
        }
        return claims.held().size() < held.size();
    }

    /** Takes one turn in a held slot, and unlocks it if possible. Returns the work done. */
    private int workOn(long now, PrimaryRole role) {
        int rows = 0;
        boolean canContinue = evictions.isBehind() && claims.isAvailable(role);
        if (canContinue) {
            claims.worked(role, Evictions.ROWS_PER_TURN, 0);
        }
        for (SlotJob<?> job : jobs) {
            int done = job.workOn(now, role);
            canContinue |= done > 0 && job.isQueued(role);
            rows += done;
        }
        claims.releaseUnlessOwed(role, canContinue);
        return rows;
    }

    @Override
    public Reply addStats(Reply stats) {
        Reply withJobs = stats.withItem(StatsSource.count("purges", purges.count()))
                .withItem(StatsSource.count("expired", context.writes().internal.expirations()));
        return evictions
                .addStats(withJobs)
                .withItem(StatsSource.count("pages-freed", pages.freed()))
                .withItem(StatsSource.count("maintenance-backlog", trend.latest()))
                .withItem(StatsSource.count("maintenance-growing-s", trend.growingSeconds()))
                .withItem(StatsSource.count("maintenance-delays", claims.delays()));
    }
}
