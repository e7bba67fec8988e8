package io.ringkv.node.core.execution.maintenance;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotCounts;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Active expiry: deletes expired values that no client accesses, to free their space. A scan of a slot deletes those that it finds,
 * and passes the next ones to {@link UpcomingExpiries}. Beyond the horizon of those, a slot is scanned once per interval, and
 * sooner if it is small or many of its keys have got an expiry since. Hashes lose their expired fields by ordinary commands.
 */
public final class Expiries extends SlotJob<Expiries.Task> {
    private static final int ROWS_PER_TURN = 100;

    /**
     * Finding a slot's expired values scans all its rows. Quick passes may read this many rows per tick, on average.
     */
    private static final int QUICK_ROWS_PER_TICK = 100;

    private static final int QUICK_ROWS_MAX = 20_000;

    /** A slot is scanned once its expiring writes have paid for that. Expired keys then stay fewer than the others. */
    private static final int ROWS_PER_WRITE = 2;

    /** The same in a store that is about to refuse writes. */
    private static final int ROWS_PER_WRITE_IF_NEARLY_FULL = 16;

    /** Reading this much of a long value takes as long as reading a row. */
    private static final int BYTES_PER_ROW = 4 << 10;

    /** The memory for due keys that wait for their slots. Further ones are tried again later. */
    private static final int WAITING_BYTES_MAX = 1 << 20;

    private static final int WAITING_KEY_OVERHEAD_BYTES = 64;

    /** What the command that removes expired fields counts against {@link #ROWS_PER_TURN}. */
    private static final int ROWS_PER_SMALL_HASH = 5;

    private static final int ROWS_PER_LARGE_HASH = 50;

    /** Executes a request of this node itself, whose reply is not needed. */
    @FunctionalInterface
    public interface OwnRequests {
        void submit(long now, DataRequest request);
    }

    static final class Task {
        /** The keys that were due while the slot could not be written. */
        final Deque<Key> waiting = new ArrayDeque<>(0);

        boolean isScanning;
        byte @Nullable [] lastKey;
        long earliestRemainingMs;

        /** The slot's horizon before the scan. */
        long scheduledUntilMs;
    }

    private final PrimaryRoles roles;
    private final RoleTable roleTable;
    private final UpcomingExpiries upcoming;
    private final long intervalNanos;
    private long tickMs;
    private long updatesUntil = Long.MIN_VALUE;
    private final RolePasses passes;
    private final RolePasses quickPasses;
    private long quickRowsLeft;
    private final Rows rows;
    private final WritePath writes;
    private final OwnRequests ownRequests;
    private final ClusterClock clock;
    private final SlotClaims claims;
    private final StoreCapacity capacity;
    private final BooleanSupplier refusesWrites;
    private long waitingBytes;

    Expiries(MaintenanceContext context, SlotClaims claims, OwnRequests ownRequests) {
        super(claims, ROWS_PER_TURN, new CollectorPace(Integer.MAX_VALUE));
        this.intervalNanos = context.config().timing().housekeeping().purgeIntervalNanos();
        this.roles = context.roles();
        this.roleTable = context.roleTable();
        this.upcoming = new UpcomingExpiries(context, this::expireOrWait);
        this.passes = new RolePasses(roles, intervalNanos);
        this.quickPasses = RolePasses.quick(roles);
        this.rows = context.rows();
        this.writes = context.writes();
        this.ownRequests = ownRequests;
        this.clock = context.clock();
        this.claims = claims;
        this.capacity = context.capacity();
        this.refusesWrites = context::refusesWrites;
    }

    /** From now on, deletes keys as soon as they expire. */
    public void expirePromptly() {
        if (!upcoming.isPrompt()) {
            upcoming.makePrompt();
            roles.all().forEach(this::scanIfDue);
        }
    }

    /** Call this method when a slot's term has started. Another primary may have written to it. */
    public void activated(PrimaryRole role) {
        upcoming.resetHorizon(role.slotNumber());
        if (upcoming.isPrompt()) {
            scanIfDue(role);
        }
    }

    /** See {@link UpcomingExpiries#keyChanged}. */
    public void keyChanged(PrimaryRole role, Key key, Row row, boolean keepsExpiry) {
        upcoming.keyChanged(key, row, keepsExpiry);
    }

    /** Whether the slot may have expired keys that only a scan would find. */
    boolean mayBeBehindIn(PrimaryRole role) {
        Task task = queuedTask(role);
        return needsScanAt(role, tickMs)
                || task != null && task.lastKey != null && task.scheduledUntilMs <= tickMs;
    }

    /** Has the next pass ignore the horizons. Only a scan shows that a slot has lost its last key with an expiry. */
    void updateFirstExpiries(long now) {
        updatesUntil = now + intervalNanos;
    }

    private boolean needsScanAt(PrimaryRole role, long timeMs) {
        return role.slot().counts().firstExpiryMs() <= timeMs
                && upcoming.horizonMs(role.slotNumber()) <= timeMs;
    }

    private void scanIfDue(PrimaryRole role) {
        if (needsScanAt(role, upcoming.dueMs())) {
            addScan(role);
        }
    }

    @Override
    void findWork(long now) {
        tickMs = clock.millis(now);
        upcoming.tick(now, tickMs);
        if (!upcoming.isPrompt() && (capacity.isHalfFull() || refusesWrites.getAsBoolean())) {
            expirePromptly();
        }
        // Clients rely on each pass ending within its interval.
        pace.hurry();
        for (PrimaryRole role : passes.due(now)) {
            if (needsScanAt(role, upcoming.dueMs())
                    || now < updatesUntil && role.slot().counts().firstExpiryMs() <= tickMs) {
                addScan(role);
            }
        }
        quickRowsLeft = Math.min(QUICK_ROWS_MAX, quickRowsLeft + QUICK_ROWS_PER_TICK);
        for (PrimaryRole role : quickPasses.due(now)) {
            if (role.slot().counts().firstExpiryMs() <= tickMs) {
                scanIfCheap(role);
            }
        }
    }

    /** Within the horizon, a scan only updates the slot's first expiry, which lets {@code KEYS} skip the rows. */
    private void scanIfCheap(PrimaryRole role) {
        SlotCounts counts = role.slot().counts();
        boolean isScheduled = upcoming.horizonMs(role.slotNumber()) > tickMs;
        long read = counts.keys() + counts.tombstones();
        long cost = read + (isScheduled ? role.slot().bytes() / BYTES_PER_ROW : 0);
        if (!isScheduled && read <= rowsPerWrite() * counts.expiringWrites()) {
            addScan(role);
        } else if (cost <= quickRowsLeft && addScan(role)) {
            quickRowsLeft -= cost;
        }
    }

    private int rowsPerWrite() {
        return capacity.isNearlyFull() ? ROWS_PER_WRITE_IF_NEARLY_FULL : ROWS_PER_WRITE;
    }

    /** Returns false if the slot has a scan already. */
    private boolean addScan(PrimaryRole role) {
        Task task = enqueue(role, Task::new);
        boolean isNew = !task.isScanning;
        task.isScanning = true;
        return isNew;
    }

    @Override
    long workCaused() {
        return (ROWS_PER_WRITE + 1) * writes.log.written().expiringKeys();
    }

    @Override
    long backlogOf(PrimaryRole role, Task task) {
        return task.waiting.size() + role.slot().counts().expiringWrites();
    }

    @Override
    boolean hasPendingWork() {
        return upcoming.mayBeDue() || super.hasPendingWork();
    }

    /** The known keys and the scans each get the whole limit, so that neither starves the other. */
    @Override
    long work(long now, long rowsMax) {
        upcoming.expireDue(now, rowsMax);
        return super.work(now, rowsMax);
    }

    private int expireOrWait(long now, Key key) {
        PrimaryRole role = roleTable.of(key.slot());
        if (role == null) {
            return 1;
        }
        if (claims.mayWriteOrClaim(role)) {
            return expire(now, role, key, false);
        }
        if (claims.isLocked(role) && waitingBytes < WAITING_BYTES_MAX) {
            waitingBytes += bytesOf(key);
            enqueueForNextTick(role, Task::new).waiting.add(key);
            return 1;
        }
        return 0;
    }

    private static int bytesOf(Key key) {
        return WAITING_KEY_OVERHEAD_BYTES + key.bytes().length;
    }

    @Override
    void removed(Task task) {
        task.waiting.forEach(key -> waitingBytes -= bytesOf(key));
    }

    @Override
    int step(long now, PrimaryRole role, Task task, int rowsMax) {
        Key due = task.waiting.poll();
        waitingBytes -= due == null ? 0 : bytesOf(due);
        int cost = due == null
                ? scan(clock.millis(now), role, task, rowsMax)
                : expire(now, role, due, true);
        if (task.waiting.isEmpty() && !task.isScanning) {
            finish(role);
        }
        return cost;
    }

    /** Returns the cost, in rows. */
    private int expire(long now, PrimaryRole role, Key key, boolean hasWaited) {
        Row row = rows.peekWithoutValue(key);
        if (row == null || row.nextExpiryMs() == Row.NEVER || row.nextExpiryMs() > tickMs) {
            if (row != null && hasWaited) {
                // The clock may have been set back meanwhile.
                keyChanged(role, key, row, false);
            }
            return 1;
        }
        if (row.hasExpiredAt(tickMs)) {
            writes.internal.expire(role, key, row, tickMs);
            return 1;
        }
        // If fields remain, this write queues the key again, unless it fails.
        upcoming.checkAgainLater(key);
        Action removal =
                new CommandAction(RedisCommands.removalOfExpiredFields(key.bytes()), false);
        ownRequests.submit(
                now,
                new DataRequest(
                        removal,
                        Route.in(Slots.databaseOf(role.slotNumber())),
                        Origin.MAINTENANCE));
        return row.hasPages() ? ROWS_PER_LARGE_HASH : ROWS_PER_SMALL_HASH;
    }

    /** Continues the scan of the slot. Returns the number of rows read, at least one. */
    private int scan(long nowMs, PrimaryRole role, Task scan, int rowsMax) {
        int slot = role.slot().number();
        SlotCounts counts = role.slot().counts();
        if (scan.lastKey == null) {
            counts.startExpiryScan();
            scan.earliestRemainingMs = Long.MAX_VALUE;
            scan.scheduledUntilMs = upcoming.horizonMs(slot);
            upcoming.raiseHorizon(slot);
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
                // Each row of a cursor costs a system call.
                Key key = new Key(slot, cursor.key());
                Row cached = rows.peekCached(key);
                Row scanned = cached == null ? Row.of(cursor.row()) : cached;
                if (scanned.nextExpiryMs() != Row.NEVER) {
                    examine(role, scan, key, scanned, nowMs);
                }
            }
        }
        if (count < rowsMax) {
            scan.lastKey = null;
            scan.isScanning = false;
            counts.finishExpiryScan(scan.earliestRemainingMs);
        }
        return Math.max(1, count);
    }

    private void examine(PrimaryRole role, Task scan, Key key, Row scanned, long nowMs) {
        boolean hasExpired = scanned.hasExpiredAt(nowMs);
        if (!hasExpired) {
            scan.earliestRemainingMs = Math.min(scan.earliestRemainingMs, scanned.nextExpiryMs());
        }
        if (hasExpired || upcoming.belongsInQueue(scanned)) {
            // A write in this turn may have replaced the row that was scanned.
            Row newest = rows.peekWithoutValue(key);
            if (newest != null && newest.hasExpiredAt(nowMs)) {
                writes.internal.expire(role, key, newest, nowMs);
            } else if (newest != null) {
                keyChanged(role, key, newest, false);
            }
        } else if (scanned.nextExpiryMs() >= scan.scheduledUntilMs) {
            upcoming.schedule(key, scanned.nextExpiryMs());
        }
    }
}
