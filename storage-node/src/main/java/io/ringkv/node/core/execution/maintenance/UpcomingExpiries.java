package io.ringkv.node.core.execution.maintenance;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotTotals;

import java.util.List;

/**
 * The keys that are known to expire, so that no scan has to find them. Most wait in the compact {@link ExpirySchedule}. Once expiry
 * is <em>prompt</em>, because clients depend on its time or space gets short, they move to the exact {@link ExpiryQueue} ahead of
 * their time. Large values and hashes with expiring fields go there at once if they are written shortly before their time.
 */
final class UpcomingExpiries {
    /** Scans are paid for in rows, so they come too late for a few large values among many small ones. */
    private static final int LARGE_ROW_BYTES = 4 << 10;

    /** With the default interval between scans, the schedule covers an hour, in periods of a second. */
    private static final int SCHEDULED_INTERVALS = 60;

    private static final int PERIODS_PER_INTERVAL = 60;
    private static final long QUEUE_RETRY_MS = 100;

    /** The schedule may have millions of due keys while a majority is down, so it retries them less often than the queue. */
    private static final int SCHEDULE_RETRIES_PER_INTERVAL = 12;

    private static final long RESIZE_NANOS = 1_000_000_000L;
    private static final int PREFETCHED_KEYS = 32;

    @FunctionalInterface
    interface Expirer {
        /** Returns the cost, in rows; 0 if the key has to be tried again. */
        int expireIfDue(long now, Key key);
    }

    private final RoleTable roles;
    private final Rows rows;
    private final KeyPrefetch prefetch;
    private final SlotTotals totals;
    private final Expirer expirer;
    private final ExpirySchedule schedule;
    private final ExpiryQueue queue;
    private final long intervalMs;

    /** A slot that needs a scan gets two within this time. */
    private final long lookAheadMs;

    private boolean isPrompt;
    private boolean isQueueDue;
    private boolean isScheduleDue;
    private long resizeAt;
    private long tickMs;

    UpcomingExpiries(MaintenanceContext context, Expirer expirer) {
        this.roles = context.roleTable();
        this.rows = context.rows();
        this.prefetch = new KeyPrefetch(roles, rows, context.accessTimes());
        this.totals = context.totals();
        this.expirer = expirer;
        this.intervalMs = context.config().timing().housekeeping().purgeIntervalNanos() / 1_000_000;
        this.lookAheadMs = 2 * intervalMs;
        this.schedule = new ExpirySchedule(
                Math.max(1, intervalMs / PERIODS_PER_INTERVAL), context.memory());
        this.queue = new ExpiryQueue(context.memory(), schedule::resetHorizon);
    }

    boolean isPrompt() {
        return isPrompt;
    }

    void makePrompt() {
        isPrompt = true;
    }

    /** Returns the time up to which keys must have been deleted, or else be in the queue. */
    long dueMs() {
        return tickMs + (isPrompt ? lookAheadMs : 0);
    }

    /** Returns the time before which all expiries of the slot are known. */
    long horizonMs(int slot) {
        return schedule.horizonMs(slot);
    }

    /** Call this method when a scan starts. That must {@link #schedule} the keys that expire after the old horizon. */
    void raiseHorizon(int slot) {
        schedule.raiseHorizon(slot, tickMs + SCHEDULED_INTERVALS * intervalMs);
    }

    void resetHorizon(int slot) {
        schedule.resetHorizon(slot);
    }

    /** @param keepsExpiry whether the replaced row had the same expiry, which is therefore known already */
    void keyChanged(Key key, Row row, boolean keepsExpiry) {
        if (belongsInQueue(row)) {
            addToQueue(key, row.nextExpiryMs());
            return;
        }
        if (keepsExpiry) {
            return;
        }
        if (isPrompt) {
            queue.remove(key);
        }
        if (row.nextExpiryMs() != Row.NEVER) {
            schedule(key, row.nextExpiryMs());
        }
    }

    boolean belongsInQueue(Row row) {
        return row.nextExpiryMs() != Row.NEVER
                && row.nextExpiryMs() <= tickMs + lookAheadMs
                && (isPrompt
                        || row.fieldExpiry() != null
                        || row.hasPages()
                        || row.length() >= LARGE_ROW_BYTES);
    }

    void schedule(Key key, long expiryMs) {
        schedule.add(key.slot(), key.bytes(), expiryMs);
    }

    void checkAgainLater(Key key) {
        schedule(key, dueMs() + intervalMs);
    }

    private void addToQueue(Key key, long expiryMs) {
        queue.put(key, expiryMs);
        isQueueDue |= expiryMs <= tickMs;
        shrink();
    }

    /** The schedule gives way first, because it only saves scans. */
    private void shrink() {
        schedule.shrink();
        queue.shrink();
    }

    void tick(long now, long nowMs) {
        tickMs = nowMs;
        isQueueDue = true;
        isScheduleDue = true;
        if (now >= resizeAt) {
            resizeAt = now + RESIZE_NANOS;
            schedule.resize(totals.stored().primaryKeys());
        }
        shrink();
    }

    boolean mayBeDue() {
        return isQueueDue || isScheduleDue;
    }

    /** The queue and the schedule each get the whole limit. */
    void expireDue(long now, long rowsMax) {
        for (long cost = 0; cost < rowsMax && isQueueDue; ) {
            Key next = queue.poll(tickMs);
            isQueueDue = next != null;
            cost += next == null ? 0 : expireQueued(now, next);
        }
        for (long cost = 0, prefetched = 0; cost < rowsMax && isScheduleDue; prefetched--) {
            prefetched = prefetched > 0 ? prefetched : prefetchScheduled();
            Key next = schedule.poll(dueMs());
            isScheduleDue = next != null;
            cost += next == null ? 0 : takeScheduled(now, next);
        }
    }

    /** Loads the rows and slots of the next due keys into the CPU cache. Returns their number. */
    private int prefetchScheduled() {
        List<Key> keys = schedule.peek(dueMs(), PREFETCHED_KEYS);
        keys.forEach(key -> prefetch.add(key, KeyPrefetch.Use.DELETE));
        prefetch.run();
        return keys.size();
    }

    private int expireQueued(long now, Key key) {
        int cost = expirer.expireIfDue(now, key);
        if (cost == 0) {
            addToQueue(key, tickMs + QUEUE_RETRY_MS);
        }
        return Math.max(1, cost);
    }

    private int takeScheduled(long now, Key key) {
        if (isPrompt) {
            Row row = roles.of(key.slot()) == null ? null : rows.peekWithoutValue(key);
            if (row != null && belongsInQueue(row)) {
                addToQueue(key, row.nextExpiryMs());
            }
            return 1;
        }
        int cost = expirer.expireIfDue(now, key);
        if (cost == 0) {
            schedule(key, tickMs + intervalMs / SCHEDULE_RETRIES_PER_INTERVAL);
        }
        return Math.max(1, cost);
    }
}
