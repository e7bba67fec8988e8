package io.ringkv.node.core.maintenance;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.recovery.PrimaryRoles;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.SlotCounts;
import io.ringkv.node.core.write.Writes;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Active expiry: deletes expired values that no client accesses, to free their disk space. Slots are scanned one after
 * the other, a few rows per event loop turn, so that requests are not delayed however many values expire at the same
 * time.
 */
public final class Expiries implements StatsSource {
    private static final int ROWS_PER_TURN = 100;

    /**
     * Finding a slot's expired values scans all its rows. Quick passes may read this many rows per tick, on average.
     */
    private static final int QUICK_ROWS_PER_TICK = 100;

    private static final int QUICK_ROWS_MAX = 20_000;

    private final RolePasses passes;
    private final RolePasses quickPasses;
    private long quickRowsLeft;
    private final Rows rows;
    private final Writes writes;
    private final ClusterClock clock;
    private final long backlogBytesMax;
    private final Set<PrimaryRole> due = new LinkedHashSet<>();
    private byte @Nullable [] lastScannedKey;
    private long earliestRemainingMs = Long.MAX_VALUE;
    /** Set when the replication backlog is too large; the scan resumes at the next tick. */
    private boolean paused;

    public Expiries(
            PrimaryRoles roles, Rows rows, Writes writes, ClusterClock clock, NodeConfig config) {
        this.passes = new RolePasses(roles, config.timing().housekeeping().purgeIntervalNanos());
        this.quickPasses = RolePasses.quick(roles);
        this.backlogBytesMax = config.bounds().peerBacklogBytes() / 4;
        this.rows = rows;
        this.writes = writes;
        this.clock = clock;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("expired", writes.expirations()));
    }

    public void tick(long now) {
        for (PrimaryRole role : passes.due(now)) {
            if (mayHaveExpired(now, role)) {
                due.add(role);
            }
        }
        quickRowsLeft = Math.min(QUICK_ROWS_MAX, quickRowsLeft + QUICK_ROWS_PER_TICK);
        for (PrimaryRole role : quickPasses.due(now)) {
            SlotCounts counts = role.slot().counts();
            long read = counts.keys() + counts.tombstones();
            if (read <= quickRowsLeft && mayHaveExpired(now, role) && due.add(role)) {
                quickRowsLeft -= read;
            }
        }
        paused = false;
    }

    private boolean mayHaveExpired(long now, PrimaryRole role) {
        long firstMs = role.slot().counts().firstExpiryMs();
        return firstMs != Long.MAX_VALUE && firstMs <= clock.millis(now);
    }

    /** Whether there is more to delete in the next turn. */
    public boolean hasPendingWork() {
        return !due.isEmpty() && !paused;
    }

    public void endTurn(long now) {
        int rowsLeft = ROWS_PER_TURN;
        while (rowsLeft > 0 && hasPendingWork()) {
            PrimaryRole role = due.iterator().next();
            paused = !role.followersKeepUp(backlogBytesMax);
            boolean serves = role.active()
                    && !role.switchingTerm()
                    && !role.hasEnded()
                    && !writes.isLocked(role);
            rowsLeft -= serves ? read(clock.millis(now), role, rowsLeft) : 0;
            if (!serves && lastScannedKey != null) {
                // The scan is incomplete, so make the slot's next primary role scan it from the
                // start.
                role.slot().counts().firstExpiryMs(0);
            }
            if (!serves || lastScannedKey == null) {
                due.remove(role);
                lastScannedKey = null;
                earliestRemainingMs = Long.MAX_VALUE;
            }
        }
    }

    /** Continues the scan of the slot. Returns the number of rows read, at least one. */
    private int read(long nowMs, PrimaryRole role, int rowsMax) {
        int slot = role.slot().number();
        SlotCounts counts = role.slot().counts();
        if (lastScannedKey == null) {
            // From here on, the counts track the earliest expiry among the writes made during the
            // scan.
            counts.firstExpiryMs(Long.MAX_VALUE);
        }
        int count = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, slot, lastScannedKey)) {
            while (count < rowsMax && cursor.next()) {
                count++;
                lastScannedKey = cursor.key();
                if (PageKeys.isReserved(cursor.key())) {
                    // Pages do not expire, so the next step continues behind them.
                    lastScannedKey = PageKeys.skipFrom(cursor.key());
                    return count;
                }
                long expiryMs = Row.of(cursor.row()).expiryMs();
                if (expiryMs != Row.NEVER && expiryMs > nowMs) {
                    earliestRemainingMs = Math.min(earliestRemainingMs, expiryMs);
                } else if (expiryMs != Row.NEVER) {
                    expire(role, new Key(slot, cursor.key()), expiryMs);
                }
            }
        }
        if (count < rowsMax) {
            lastScannedKey = null;
            counts.firstExpiryMs(Math.min(counts.firstExpiryMs(), earliestRemainingMs));
        }
        return Math.max(1, count);
    }

    /** Expires the row that was scanned, unless a write in this turn has replaced it. */
    private void expire(PrimaryRole role, Key key, long expiryMs) {
        Row newest = rows.find(role.slot().number(), key);
        if (newest != null && newest.expiryMs() == expiryMs) {
            writes.expire(role, key, newest);
        }
    }
}
