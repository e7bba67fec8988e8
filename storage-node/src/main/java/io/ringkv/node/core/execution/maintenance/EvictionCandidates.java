package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.access.Eviction;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The eviction pool: the best candidates among the recently sampled values. A few rows of a slot are sampled at a time.
 * As in Redis, candidates from one sample compete with those of the next, so that the eviction order approximates the
 * exact order over all values.
 */
final class EvictionCandidates {
    private static final int POOL_SIZE = 64;
    private static final int ROWS_PER_SLOT = 32;
    private static final int BYTES_PER_SLOT = 64 << 10;

    /** @param rank the lowest rank is evicted first */
    private record Candidate(PrimaryRole role, Key key, Version version, long rank) {}

    /**
     * A value to evict, with its current row.
     *
     * @param idleMs how long it has been unused; 0 unless the policy is LRU
     */
    record Victim(PrimaryRole role, Key key, Row row, long idleMs) {}

    private final int slotRequestIdsMax;
    private final Rows rows;
    private final AccessTimes accessTimes;
    private final SlotClaims claims;
    /** Sorted so that the best candidate is last. */
    private final List<Candidate> pool = new ArrayList<>(POOL_SIZE + 1);

    private final byte[] @Nullable [] lastSampledKey = new byte[SlotSet.SLOTS][];
    private final SampledSlots slots = new SampledSlots(this::mayHaveEvictable);
    private Eviction policy = Eviction.NOEVICTION;
    private @Nullable PrimaryRole skipped;

    EvictionCandidates(MaintenanceContext context, SlotClaims claims) {
        this.claims = claims;
        this.slotRequestIdsMax = context.config().bounds().slotRequestIdsMax();
        this.rows = context.rows();
        this.accessTimes = context.accessTimes();
    }

    /** The ranks of different policies cannot be compared. */
    void usePolicy(Eviction current) {
        if (current != policy) {
            policy = current;
            pool.clear();
        }
    }

    /**
     * Reads a sample. Returns the number of rows read; 0 if no slot has an evictable value.
     *
     * @param relievesFullNode whether a node that is over its limit stores the slot
     */
    int read(
            long now,
            long nowMs,
            List<PrimaryRole> roles,
            Predicate<PrimaryRole> relievesFullNode,
            int rowsMax) {
        slots.startSample(now, roles);
        skipped = null;
        int read = 0;
        PrimaryRole role = slots.next(relievesFullNode);
        while (role != null) {
            int rowsRead = read(now, nowMs, role);
            slots.recordRead(rowsRead);
            read += rowsRead;
            role = read < rowsMax ? slots.next(relievesFullNode) : null;
        }
        return read;
    }

    /** Returns a slot that the last sample has skipped because it is locked, if any. */
    @Nullable
    PrimaryRole skipped() {
        return skipped;
    }

    /** An evicted value may leave its request id behind, so a slot with too many request ids is not evicted from. */
    private boolean mayHaveEvictable(PrimaryRole role) {
        boolean any = policy.isVolatile()
                ? role.slot().counts().firstExpiryMs() != Long.MAX_VALUE
                : role.slot().counts().keys() > 0;
        if (any && claims.isLocked(role)) {
            skipped = role;
        }
        return any && claims.isAvailable(role) && role.slot().sessions().ids() < slotRequestIdsMax;
    }

    private int read(long now, long nowMs, PrimaryRole role) {
        int slot = role.slot().number();
        int read = 0;
        int bytes = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, slot, lastSampledKey[slot])) {
            lastSampledKey[slot] = null;
            while (read < ROWS_PER_SLOT && bytes < BYTES_PER_SLOT && cursor.next()) {
                if (PageKeys.isReserved(cursor.key())) {
                    lastSampledKey[slot] = PageKeys.skipFrom(cursor.key());
                    break;
                }
                Key key = new Key(slot, cursor.key());
                Row row = Row.of(cursor.row());
                read++;
                bytes += row.bytes().length;
                lastSampledKey[slot] = key.bytes();
                if (row.holdsKey() && (!policy.isVolatile() || row.expiryMs() != Row.NEVER)) {
                    addToPool(new Candidate(
                            role, key, row.version(), rank(now, nowMs, slot, key, row)));
                }
            }
        }
        return Math.max(1, read);
    }

    /** Expired values are evicted before all others. */
    private long rank(long now, long nowMs, int slot, Key key, Row row) {
        if (row.hasExpiredAt(nowMs)) {
            return Long.MIN_VALUE;
        }
        return switch (policy.order()) {
            case TTL -> row.expiryMs();
            case LFU -> accessTimes.frequency(now, slot, key);
            // The order changes about every second, so that no key stays for ever.
            case RANDOM -> (key.hash() ^ now >> 30) * 0x9E3779B97F4A7C15L >>> 1;
            case LRU, NONE -> accessTimes.of(now, slot, key);
        };
    }

    private void addToPool(Candidate candidate) {
        pool.removeIf(pooled -> pooled.key.equals(candidate.key));
        int at = pool.size();
        while (at > 0 && pool.get(at - 1).rank < candidate.rank) {
            at--;
        }
        pool.add(at, candidate);
        if (pool.size() > POOL_SIZE) {
            pool.remove(0);
        }
    }

    /** Returns the best candidate that was not written or accessed since it was sampled; null if none. */
    @Nullable
    Victim best(long now, long nowMs) {
        while (!pool.isEmpty()) {
            Candidate candidate = pool.get(pool.size() - 1);
            int slot = candidate.role.slot().number();
            Row row = claims.isAvailable(candidate.role) ? rows.find(slot, candidate.key) : null;
            if (row != null
                    && row.version().equals(candidate.version)
                    && rank(now, nowMs, slot, candidate.key, row) <= candidate.rank) {
                long idleMs = policy.order() == Eviction.Order.LRU
                        ? AccessTimes.millisSince(now, accessTimes.of(now, slot, candidate.key))
                        : 0;
                return new Victim(candidate.role, candidate.key, row, idleMs);
            }
            removeBest();
        }
        return null;
    }

    void removeBest() {
        pool.remove(pool.size() - 1);
    }
}
