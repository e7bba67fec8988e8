package io.ringkv.node.core.maintenance;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.recovery.PrimaryRoles;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.SlotCounts;
import io.ringkv.node.core.write.WritePath;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.memory.MemoryAccount;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.redis.RedisCommands;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Active expiry: deletes expired values that no client accesses, to free their disk space. Slots are scanned one after
 * the other, a few rows per event loop turn, so that requests are not delayed however many values expire at the same
 * time. Once clients depend on when keys expire, the scans also look ahead and fill an {@link ExpiryQueue}.
 * Hashes with expiring fields always go through that queue, and lose their expired fields by ordinary commands.
 */
public final class Expiries implements StatsSource {
    private static final int ROWS_PER_TURN = 100;

    /**
     * Finding a slot's expired values scans all its rows. Quick passes may read this many rows per tick, on average.
     */
    private static final int QUICK_ROWS_PER_TICK = 100;

    private static final int QUICK_ROWS_MAX = 20_000;

    private static final long RETRY_MS = 100;

    /** What the command that removes expired fields counts against {@link #ROWS_PER_TURN}. */
    private static final int ROWS_PER_SMALL_HASH = 5;

    private static final int ROWS_PER_LARGE_HASH = 50;

    /** Executes a request of this node itself, whose reply is not needed. */
    @FunctionalInterface
    public interface OwnRequests {
        void submit(long now, Request request);
    }

    private static final class Scan {
        final PrimaryRole role;
        byte @Nullable [] lastKey;
        long earliestRemainingMs = Long.MAX_VALUE;

        Scan(PrimaryRole role) {
            this.role = role;
        }
    }

    private final PrimaryRoles roles;
    private final RoleTable roleTable;
    private final ExpiryQueue queue;

    /** Every slot is scanned twice within this time. */
    private final long lookAheadMs;

    private boolean isPrompt;
    private boolean isQueueDue;
    private long tickMs;
    private final RolePasses passes;
    private final RolePasses quickPasses;
    private long quickRowsLeft;
    private final Rows rows;
    private final WritePath writes;
    private final OwnRequests ownRequests;
    private final ClusterClock clock;
    private final long backlogBytesMax;
    /** The slots that have a scan. */
    private final Set<PrimaryRole> due = new LinkedHashSet<>();

    private final Deque<Scan> scans = new ArrayDeque<>();

    /** The scans of locked slots. They go first at the next tick, since a busy slot is unlocked only for a moment. */
    private final List<Scan> postponed = new ArrayList<>();

    /** Set when the replication backlog is too large; the scan resumes at the next tick. */
    private boolean paused;

    public Expiries(
            PrimaryRoles roles,
            RoleTable roleTable,
            Rows rows,
            WritePath writes,
            OwnRequests ownRequests,
            ClusterClock clock,
            NodeConfig config,
            MemoryAccount memory) {
        this.roles = roles;
        this.roleTable = roleTable;
        this.queue = new ExpiryQueue(memory);
        this.lookAheadMs = 2 * config.timing().housekeeping().purgeIntervalNanos() / 1_000_000;
        this.passes = new RolePasses(roles, config.timing().housekeeping().purgeIntervalNanos());
        this.quickPasses = RolePasses.quick(roles);
        this.backlogBytesMax = config.bounds().peerBacklogBytes() / 4;
        this.rows = rows;
        this.writes = writes;
        this.ownRequests = ownRequests;
        this.clock = clock;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("expired", writes.internal.expirations()));
    }

    /** From now on, deletes keys as soon as they expire, for keyspace notifications and client-side caches. */
    public void expirePromptly() {
        if (!isPrompt) {
            isPrompt = true;
            roles.all().forEach(this::activated);
        }
    }

    /** Queues the next expiries of a slot whose term has started. */
    public void activated(PrimaryRole role) {
        if (isPrompt && role.slot().counts().firstExpiryMs() <= tickMs + lookAheadMs) {
            addScan(role);
        }
    }

    public void keyChanged(PrimaryRole role, Key key, Row row) {
        if (belongsInQueue(row, tickMs)) {
            queue.put(role.slotNumber(), key, row.nextExpiryMs());
            isQueueDue |= row.nextExpiryMs() <= tickMs;
        } else if (isPrompt) {
            queue.remove(key);
        }
    }

    private boolean belongsInQueue(Row row, long nowMs) {
        return (isPrompt || row.fieldExpiry() != null)
                && row.nextExpiryMs() != Row.NEVER
                && row.nextExpiryMs() <= nowMs + lookAheadMs;
    }

    public void tick(long now) {
        tickMs = clock.millis(now);
        isQueueDue = true;
        queue.shrink();
        for (PrimaryRole role : passes.due(now)) {
            if (role.slot().counts().firstExpiryMs() <= tickMs + (isPrompt ? lookAheadMs : 0)) {
                addScan(role);
            }
        }
        quickRowsLeft = Math.min(QUICK_ROWS_MAX, quickRowsLeft + QUICK_ROWS_PER_TICK);
        for (PrimaryRole role : quickPasses.due(now)) {
            SlotCounts counts = role.slot().counts();
            long read = counts.keys() + counts.tombstones();
            if (read <= quickRowsLeft && mayHaveExpired(now, role) && addScan(role)) {
                quickRowsLeft -= read;
            }
        }
        postponed.forEach(scans::addFirst);
        postponed.clear();
        paused = false;
    }

    /** Returns false if the slot has a scan already. */
    private boolean addScan(PrimaryRole role) {
        return due.add(role) && scans.add(new Scan(role));
    }

    private boolean mayHaveExpired(long now, PrimaryRole role) {
        long firstMs = role.slot().counts().firstExpiryMs();
        return firstMs != Long.MAX_VALUE && firstMs <= clock.millis(now);
    }

    /** Whether there is more to delete in the next turn. */
    public boolean hasPendingWork() {
        return isQueueDue || !scans.isEmpty() && !paused;
    }

    public void endTurn(long now) {
        int rowsLeft = ROWS_PER_TURN;
        int cost = 0;
        while (cost < ROWS_PER_TURN && isQueueDue) {
            ExpiryQueue.Entry next = queue.poll(tickMs);
            isQueueDue = next != null;
            cost += next == null ? 0 : expire(now, next);
        }
        while (rowsLeft > 0 && !scans.isEmpty() && !paused) {
            Scan scan = scans.element();
            PrimaryRole role = scan.role;
            if (!role.hasEnded() && writes.isLocked(role)) {
                postponed.add(scans.remove());
                continue;
            }
            paused = !role.followersKeepUp(backlogBytesMax);
            boolean serves = serves(role);
            rowsLeft -= serves ? read(clock.millis(now), scan, rowsLeft) : 0;
            if (!serves && scan.lastKey != null) {
                // The scan is incomplete, so make the slot's next primary role scan it from the
                // start.
                role.slot().counts().firstExpiryMs(0);
            }
            if (!serves || scan.lastKey == null) {
                due.remove(scans.remove().role);
            }
        }
    }

    private boolean serves(PrimaryRole role) {
        return role.active() && !role.switchingTerm() && !role.hasEnded() && !writes.isLocked(role);
    }

    /** Returns the cost, in rows. */
    private int expire(long now, ExpiryQueue.Entry next) {
        PrimaryRole role = roleTable.of(next.slot());
        if (role == null) {
            return 1;
        }
        if (!serves(role) || !role.followersKeepUp(backlogBytesMax)) {
            queue.put(next.slot(), next.key(), tickMs + RETRY_MS);
            return 1;
        }
        Row row = rows.find(next.slot(), next.key());
        if (row == null || row.nextExpiryMs() == Row.NEVER || row.nextExpiryMs() > tickMs) {
            return 1;
        }
        if (row.hasExpiredAt(tickMs)) {
            writes.internal.expire(role, next.key(), row, tickMs);
            return 1;
        }
        // If fields remain, this write queues the key again. If it fails, the next scan does.
        Request removal =
                Request.call(RedisCommands.removalOfExpiredFields(next.key().bytes()));
        ownRequests.submit(
                now,
                removal.toBuilder()
                        .option(Option.NO_TOUCH)
                        .build()
                        .in(Slots.databaseOf(next.slot())));
        return row.hasPages() ? ROWS_PER_LARGE_HASH : ROWS_PER_SMALL_HASH;
    }

    /** Continues the scan of the slot. Returns the number of rows read, at least one. */
    private int read(long nowMs, Scan scan, int rowsMax) {
        PrimaryRole role = scan.role;
        int slot = role.slot().number();
        SlotCounts counts = role.slot().counts();
        if (scan.lastKey == null) {
            // From here on, the counts track the earliest expiry among the writes made during the
            // scan.
            counts.firstExpiryMs(Long.MAX_VALUE);
        }
        int count = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, slot, scan.lastKey)) {
            while (count < rowsMax && cursor.next()) {
                count++;
                scan.lastKey = cursor.key();
                if (PageKeys.isReserved(cursor.key())) {
                    // Pages do not expire, so the next step continues behind them.
                    scan.lastKey = PageKeys.skipFrom(cursor.key());
                    return count;
                }
                Row scanned = Row.of(cursor.row());
                if (scanned.nextExpiryMs() != Row.NEVER) {
                    examine(scan, cursor.key(), scanned, nowMs);
                }
            }
        }
        if (count < rowsMax) {
            scan.lastKey = null;
            counts.firstExpiryMs(Math.min(counts.firstExpiryMs(), scan.earliestRemainingMs));
        }
        return Math.max(1, count);
    }

    private void examine(Scan scan, byte[] name, Row scanned, long nowMs) {
        boolean hasExpired = scanned.hasExpiredAt(nowMs);
        if (!hasExpired) {
            scan.earliestRemainingMs = Math.min(scan.earliestRemainingMs, scanned.nextExpiryMs());
        }
        if (hasExpired || belongsInQueue(scanned, nowMs)) {
            Key key = new Key(scan.role.slotNumber(), name);
            // A write in this turn may have replaced the row that was scanned.
            Row newest = rows.find(scan.role.slotNumber(), key);
            if (newest != null && newest.hasExpiredAt(nowMs)) {
                writes.internal.expire(scan.role, key, newest, nowMs);
            } else if (newest != null) {
                keyChanged(scan.role, key, newest);
            }
        }
    }
}
