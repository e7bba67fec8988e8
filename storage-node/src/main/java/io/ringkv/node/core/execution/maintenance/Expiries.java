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
 * Active expiry: deletes expired values that no client accesses, to free their space. A slot is scanned once per interval, and
 * sooner if it is small or many of its keys have got an expiry since. Once clients depend on when keys expire, or space gets
 * short, the scans also look ahead and fill an {@link ExpiryQueue}. Large values always go through that queue. So do hashes with
 * expiring fields, which lose those by ordinary commands.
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

    /** The memory for due keys that wait for their slots. Further ones return to the queue. */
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
    private final SlotClaims claims;
    private final StoreCapacity capacity;
    private final BooleanSupplier refusesWrites;
    private long waitingBytes;

    Expiries(MaintenanceContext context, SlotClaims claims, OwnRequests ownRequests) {
        super(claims, ROWS_PER_TURN, new CollectorPace(Integer.MAX_VALUE));
        long intervalNanos = context.config().timing().housekeeping().purgeIntervalNanos();
        this.roles = context.roles();
        this.roleTable = context.roleTable();
        this.queue = new ExpiryQueue(context.memory());
        this.lookAheadMs = 2 * intervalNanos / 1_000_000;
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
        queue.shrink();
        if (!isPrompt && (capacity.isHalfFull() || refusesWrites.getAsBoolean())) {
            expirePromptly();
        }
        // Clients rely on each pass ending within its interval.
        pace.hurry();
        for (PrimaryRole role : passes.due(now)) {
            if (role.slot().counts().firstExpiryMs() <= tickMs + (isPrompt ? lookAheadMs : 0)) {
                addScan(role);
            }
        }
        quickRowsLeft = Math.min(QUICK_ROWS_MAX, quickRowsLeft + QUICK_ROWS_PER_TICK);
        for (PrimaryRole role : quickPasses.due(now)) {
            SlotCounts counts = role.slot().counts();
            if (counts.firstExpiryMs() > tickMs) {
                continue;
            }
            long read = counts.keys() + counts.tombstones();
            if (read <= rowsPerWrite() * counts.expiringWrites()) {
                addScan(role);
            } else if (read <= quickRowsLeft && addScan(role)) {
                quickRowsLeft -= read;
            }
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
        return isQueueDue || super.hasPendingWork();
    }

    /** The queue and the scans each get the whole limit, so that neither starves the other. */
    @Override
    long work(long now, long rowsMax) {
        for (long cost = 0; cost < rowsMax && isQueueDue; ) {
            ExpiryQueue.Entry next = queue.poll(tickMs);
            isQueueDue = next != null;
            cost += next == null ? 0 : expireOrWait(now, next);
        }
        return super.work(now, rowsMax);
    }

    /** Returns the cost, in rows. */
    private int expireOrWait(long now, ExpiryQueue.Entry next) {
        PrimaryRole role = roleTable.of(next.slot());
        if (role == null) {
            return 1;
        }
        if (claims.mayWriteOrClaim(role)) {
            return expire(now, role, next.key());
        }
        if (claims.isLocked(role) && waitingBytes < WAITING_BYTES_MAX) {
            waitingBytes += bytesOf(next.key());
            enqueueForNextTick(role, Task::new).waiting.add(next.key());
        } else {
            queue.put(next.slot(), next.key(), tickMs + RETRY_MS);
        }
        return 1;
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
        Row row = rows.find(role.slotNumber(), key);
        if (row == null || row.nextExpiryMs() == Row.NEVER || row.nextExpiryMs() > tickMs) {
            return 1;
        }
        if (row.hasExpiredAt(tickMs)) {
            writes.internal.expire(role, key, row, tickMs);
            return 1;
        }
        // If fields remain, this write queues the key again. If it fails, the next scan does.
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
            Row newest = rows.find(role.slotNumber(), key);
            if (newest != null && newest.hasExpiredAt(nowMs)) {
                writes.internal.expire(role, key, newest, nowMs);
            } else if (newest != null) {
                keyChanged(role, key, newest);
            }
        }
    }
}
