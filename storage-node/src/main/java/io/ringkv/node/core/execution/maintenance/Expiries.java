package io.ringkv.node.core.execution.maintenance;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotCounts;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.redis.RedisCommands;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Active expiry: deletes expired values that no client accesses, to free their space. A scan of a slot deletes those that it finds,
 * and puts the next ones into an {@link ExpirySchedule}. Beyond that schedule's horizon, a slot is scanned once per interval, and
 * sooner if it is small or many of its keys have got an expiry since.
 *
 * <p>Once clients depend on when keys expire, or space gets short, keys move to an {@link ExpiryQueue} ahead of their time. Large
 * values that expire soon always go there. So do hashes with expiring fields, which lose those by ordinary commands.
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

    /** Scans are paid for in rows, so they come too late for a few large values among many small ones. */
    private static final int LARGE_ROW_BYTES = 4 << 10;

    private static final long RETRY_MS = 100;

    /** With the default interval, the schedule covers an hour, in seconds. */
    private static final int SCHEDULED_INTERVALS = 60;

    private static final int PERIODS_PER_INTERVAL = 60;

    /** The schedule may have millions of due keys while a majority is down, so it tries them less often than the queue. */
    private static final int RETRIES_PER_INTERVAL = 12;

    private static final long RESIZE_NANOS = 1_000_000_000L;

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
    private final SlotTotals totals;
    private final ExpiryQueue queue;
    private final ExpirySchedule schedule;
    private final long intervalMs;

    /** Every slot is scanned twice within this time. */
    private final long lookAheadMs;

    private boolean isPrompt;
    private boolean isQueueDue;
    private boolean isScheduleDue;
    private long resizeAt;
    private long tickMs;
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
        long intervalNanos = context.config().timing().housekeeping().purgeIntervalNanos();
        this.roles = context.roles();
        this.roleTable = context.roleTable();
        this.totals = context.totals();
        this.intervalMs = intervalNanos / 1_000_000;
        this.lookAheadMs = 2 * intervalMs;
        this.schedule = new ExpirySchedule(
                Math.max(1, intervalMs / PERIODS_PER_INTERVAL), context.memory());
        this.queue = new ExpiryQueue(context.memory(), schedule::resetHorizon);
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
        if (!isPrompt) {
            isPrompt = true;
            roles.all().forEach(this::scanIfDue);
        }
    }

    /** Call this method when a slot's term has started. Another primary may have written to it. */
    public void activated(PrimaryRole role) {
        schedule.resetHorizon(role.slotNumber());
        if (isPrompt) {
            scanIfDue(role);
        }
    }

    /** Returns the time up to which expiries must be handled or queued by now. */
    private long dueMs() {
        return tickMs + (isPrompt ? lookAheadMs : 0);
    }

    /** Whether the slot may have expired keys that only a later scan would find. */
    boolean mayBeBehindIn(PrimaryRole role) {
        return needsScanAt(role, tickMs);
    }

    private boolean needsScanAt(PrimaryRole role, long timeMs) {
        return role.slot().counts().firstExpiryMs() <= timeMs
                && schedule.horizonMs(role.slotNumber()) <= timeMs;
    }

    private void scanIfDue(PrimaryRole role) {
        if (needsScanAt(role, dueMs())) {
            addScan(role);
        }
    }

    /** @param keepsExpiry whether the replaced row had the same expiry, and so is in the schedule already */
    public void keyChanged(PrimaryRole role, Key key, Row row, boolean keepsExpiry) {
        if (belongsInQueue(row, tickMs)) {
            addToQueue(role.slotNumber(), key, row.nextExpiryMs());
            return;
        }
        if (isPrompt) {
            queue.remove(key);
        }
        if (!keepsExpiry && row.nextExpiryMs() != Row.NEVER) {
            schedule.add(role.slotNumber(), key.bytes(), row.nextExpiryMs());
        }
    }

    private void addToQueue(int slot, Key key, long expiryMs) {
        queue.put(slot, key, expiryMs);
        isQueueDue |= expiryMs <= tickMs;
        shrink();
    }

    /** The schedule gives way first, because it only saves scans. */
    private void shrink() {
        schedule.shrink();
        queue.shrink();
    }

    private boolean belongsInQueue(Row row, long nowMs) {
        return row.nextExpiryMs() != Row.NEVER
                && row.nextExpiryMs() <= nowMs + lookAheadMs
                && (isPrompt
                        || row.fieldExpiry() != null
                        || row.hasPages()
                        || row.length() >= LARGE_ROW_BYTES);
    }

    @Override
    void findWork(long now) {
        tickMs = clock.millis(now);
        isQueueDue = true;
        isScheduleDue = true;
        if (now >= resizeAt) {
            resizeAt = now + RESIZE_NANOS;
            schedule.resize(totals.stored().primaryKeys());
        }
        shrink();
        if (!isPrompt && (capacity.isHalfFull() || refusesWrites.getAsBoolean())) {
            expirePromptly();
        }
        // Clients rely on each pass ending within its interval.
        pace.hurry();
        passes.due(now).forEach(this::scanIfDue);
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
        boolean isScheduled = schedule.horizonMs(role.slotNumber()) > tickMs;
        long read = counts.keys() + counts.tombstones();
        long cost = read + (isScheduled ? role.slot().bytes() / LARGE_ROW_BYTES : 0);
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
        return isQueueDue || isScheduleDue || super.hasPendingWork();
    }

    /** The queue, the schedule and the scans each get the whole limit, so that none starves another. */
    @Override
    long work(long now, long rowsMax) {
        for (long cost = 0; cost < rowsMax && isQueueDue; ) {
            ExpiryQueue.Entry next = queue.poll(tickMs);
            isQueueDue = next != null;
            cost += next == null ? 0 : handle(now, next);
        }
        for (long cost = 0; cost < rowsMax && isScheduleDue; ) {
            ExpirySchedule.Entry next = schedule.poll(dueMs());
            isScheduleDue = next != null;
            cost += next == null ? 0 : handle(now, next);
        }
        return super.work(now, rowsMax);
    }

    private int handle(long now, ExpiryQueue.Entry due) {
        int cost = expireOrWait(now, due.slot(), due.key());
        if (cost == 0) {
            addToQueue(due.slot(), due.key(), tickMs + RETRY_MS);
        }
        return Math.max(1, cost);
    }

    private int handle(long now, ExpirySchedule.Entry due) {
        if (isPrompt) {
            Row row = roleTable.of(due.slot()) == null
                    ? null
                    : rows.peekWithoutValue(due.slot(), due.key());
            if (row != null && belongsInQueue(row, tickMs)) {
                addToQueue(due.slot(), due.key(), row.nextExpiryMs());
            }
            return 1;
        }
        int cost = expireOrWait(now, due.slot(), due.key());
        if (cost == 0) {
            retryLater(due.slot(), due.key(), intervalMs / RETRIES_PER_INTERVAL);
        }
        return Math.max(1, cost);
    }

    private void retryLater(int slot, Key key, long delayMs) {
        schedule.add(slot, key.bytes(), dueMs() + delayMs);
    }

    /** Returns the cost, in rows; 0 if the key has to be tried again. */
    private int expireOrWait(long now, int slot, Key key) {
        PrimaryRole role = roleTable.of(slot);
        if (role == null) {
            return 1;
        }
        if (claims.mayWriteOrClaim(role)) {
            return expire(now, role, key);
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
        int cost =
                due == null ? scan(clock.millis(now), role, task, rowsMax) : expire(now, role, due);
        if (task.waiting.isEmpty() && !task.isScanning) {
            finish(role);
        }
        return cost;
    }

    /** Returns the cost, in rows. */
    private int expire(long now, PrimaryRole role, Key key) {
        Row row = rows.peekWithoutValue(role.slotNumber(), key);
        if (row == null || row.nextExpiryMs() == Row.NEVER || row.nextExpiryMs() > tickMs) {
            return 1;
        }
        if (row.hasExpiredAt(tickMs)) {
            writes.internal.expire(role, key, row, tickMs);
            return 1;
        }
        // If fields remain, this write queues the key again, unless it fails.
        retryLater(role.slotNumber(), key, intervalMs);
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
            scan.scheduledUntilMs = schedule.horizonMs(slot);
            schedule.raiseHorizon(slot, nowMs + SCHEDULED_INTERVALS * intervalMs);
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
        if (hasExpired || belongsInQueue(scanned, nowMs)) {
            // A write in this turn may have replaced the row that was scanned.
            Row newest = rows.peekWithoutValue(role.slotNumber(), key);
            if (newest != null && newest.hasExpiredAt(nowMs)) {
                writes.internal.expire(role, key, newest, nowMs);
            } else if (newest != null) {
                keyChanged(role, key, newest, false);
            }
        } else if (scanned.nextExpiryMs() >= scan.scheduledUntilMs) {
            schedule.add(role.slotNumber(), key.bytes(), scanned.nextExpiryMs());
        }
    }
}
