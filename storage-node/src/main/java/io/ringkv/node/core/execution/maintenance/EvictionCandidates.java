package io.ringkv.node.core.execution.maintenance;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The eviction pool: the best candidates among the recently sampled values. A few rows of a slot are sampled at a time.
 * As in Redis, candidates from one sample compete with those of the next, so that the eviction order approximates the
 * exact order over all values.
 *
 * <p>Most policies rank a key without its row, which may be on the disk. Only the best candidates are then read, and dropped if they
 * turn out to be tombstones or to lack an expiry.
 */
final class EvictionCandidates {
    /** This many candidates are kept for the next sample. */
    private static final int POOL_SIZE = 64;

    private static final int ROWS_PER_SLOT_MIN = 32;
    private static final int ROWS_PER_SLOT_MAX = Rows.PREFETCHED_KEYS_MAX;
    private static final int BYTES_PER_SLOT = 64 << 10;

    /** @param rank the lowest rank is evicted first */
    private record Candidate(PrimaryRole role, Key key, long rank) {}

    private static final Comparator<Candidate> BEST_LAST = (a, b) -> Long.compare(b.rank, a.rank);

    /**
     * A value to evict, with its current row, which may lack the value.
     *
     * @param idleMs how long it has been unused; 0 unless the policy is LRU
     */
    record Victim(PrimaryRole role, Key key, Row row, long idleMs) {}

    private final int slotRequestIdsMax;
    private final Rows rows;
    private final AccessTimes accessTimes;
    private final SlotClaims claims;
    private final Expiries expiries;

    /** Sorted so that the best candidate is last. */
    private final List<Candidate> pool = new ArrayList<>();

    private final byte[] @Nullable [] lastSampledKey = new byte[SlotSet.SLOTS][];
    private final SampledSlots slots = new SampledSlots(this::mayHaveEvictable);
    private Eviction policy = Eviction.NOEVICTION;
    private @Nullable PrimaryRole skipped;

    EvictionCandidates(MaintenanceContext context, SlotClaims claims, Expiries expiries) {
        this.expiries = expiries;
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
        pool.subList(0, Math.max(0, pool.size() - POOL_SIZE)).clear();
        int read = 0;
        PrimaryRole role = slots.next(relievesFullNode);
        while (role != null) {
            int rowsRead = read(now, nowMs, role);
            slots.recordRead(rowsRead);
            read += rowsRead;
            role = read < rowsMax ? slots.next(relievesFullNode) : null;
        }
        pool.sort(BEST_LAST);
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
        int slot = role.slotNumber();
        long keysInSlot = role.slot().counts().keys();
        // The slots of database 0 take turns, so a large one needs a larger sample.
        int count = Slots.databaseOf(slot) > 0
                ? ROWS_PER_SLOT_MIN
                : (int) Math.max(ROWS_PER_SLOT_MIN, Math.min(ROWS_PER_SLOT_MAX, keysInSlot / 4));
        List<byte[]> sample = rows.sampleKeys(slot, keysInSlot, lastSampledKey[slot], count);
        Key[] keys = new Key[sample.size()];
        Arrays.setAll(keys, i -> new Key(slot, sample.get(i)));
        accessTimes.prefetch(keys);
        int read = keys.length;
        if (needsRows(role)) {
            read = addWithRows(now, nowMs, role, keys);
        } else {
            for (Key key : keys) {
                pool.add(new Candidate(role, key, rankByUse(now, key)));
            }
        }
        boolean hasEnded = read == keys.length && read < count;
        lastSampledKey[slot] = hasEnded ? null : keys[read - 1].bytes();
        return Math.max(1, read);
    }

    /** Returns the number of keys whose rows it has read. */
    private int addWithRows(long now, long nowMs, PrimaryRole role, Key[] keys) {
        long expected = BYTES_PER_SLOT
                * role.slot().counts().keys()
                / Math.max(1, role.slot().bytes());
        rows.prefetch(keys, (int) Math.min(keys.length, expected));
        int read = 0;
        for (int bytes = 0; read < keys.length && bytes < BYTES_PER_SLOT; read++) {
            Key key = keys[read];
            Row row = rows.peekWithoutValue(key);
            bytes += row == null ? 0 : row.bytes().length;
            if (row != null && isEvictable(row)) {
                pool.add(new Candidate(role, key, rank(now, nowMs, key, row)));
            }
        }
        return read;
    }

    /** With a volatile policy, {@link #best} may have to read a whole sample, which is too much if the values are long. */
    private boolean needsRows(PrimaryRole role) {
        long bytesMax = role.slot().counts().keys() * BYTES_PER_SLOT / ROWS_PER_SLOT_MIN;
        return policy.order() == Eviction.Order.TTL
                || policy.isVolatile() && role.slot().bytes() > bytesMax
                || expiries.mayBeBehindIn(role);
    }

    private boolean isEvictable(Row row) {
        return row.holdsKey() && (!policy.isVolatile() || row.expiryMs() != Row.NEVER);
    }

    /** Expired values are evicted before all others. */
    private long rank(long now, long nowMs, Key key, Row row) {
        if (row.hasExpiredAt(nowMs)) {
            return Long.MIN_VALUE;
        }
        return policy.order() == Eviction.Order.TTL ? row.expiryMs() : rankByUse(now, key);
    }

    private long rankByUse(long now, Key key) {
        return switch (policy.order()) {
            case LFU -> accessTimes.frequency(now, key);
            // The order changes about every second, so that no key stays for ever.
            case RANDOM -> (key.hash() ^ now >> 30) * 0x9E3779B97F4A7C15L >>> 1;
            case LRU, TTL, NONE -> accessTimes.of(now, key);
        };
    }

    /** Returns the best candidate that is evictable, and was not used since it was sampled; null if none. */
    @Nullable
    Victim best(long now, long nowMs) {
        while (!pool.isEmpty()) {
            Candidate candidate = pool.get(pool.size() - 1);
            Row row = claims.isAvailable(candidate.role)
                    ? rows.peekWithoutValue(candidate.key)
                    : null;
            if (row != null
                    && isEvictable(row)
                    && rank(now, nowMs, candidate.key, row) <= candidate.rank) {
                long idleMs = policy.order() == Eviction.Order.LRU
                        ? AccessTimes.millisSince(now, accessTimes.of(now, candidate.key))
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
