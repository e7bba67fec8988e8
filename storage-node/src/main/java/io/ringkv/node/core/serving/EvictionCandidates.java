package io.ringkv.node.core.serving;

import io.ringkv.node.core.config.Eviction;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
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
    private static final int KEPT = 64;
    private static final int ROWS_OF_A_SLOT = 32;
    private static final int BYTES_OF_A_SLOT = 64 << 10;

    /** @param rank the lowest rank is evicted first */
    private record Candidate(PrimaryRole role, Key key, Version version, long rank) {}

    /** A value to evict, with its current row. */
    record Leaving(PrimaryRole role, Key key, Row row) {}

    private final Eviction policy;
    private final int slotRequestIdsMax;
    private final Rows rows;
    private final AccessTimes uses;
    private final Writes writes;
    /** Sorted so that the best candidate is last. */
    private final List<Candidate> kept = new ArrayList<>(KEPT + 1);

    private final byte[] @Nullable [] readThrough = new byte[SlotSet.SLOTS][];
    private final SampledSlots slots = new SampledSlots(this::mayHaveSome);

    EvictionCandidates(NodeConfig config, Rows rows, AccessTimes uses, Writes writes) {
        this.writes = writes;
        this.policy = config.storeLimit().eviction();
        this.slotRequestIdsMax = config.bounds().slotRequestIdsMax();
        this.rows = rows;
        this.uses = uses;
    }

    /**
     * Reads a sample. Returns the number of rows read; 0 if no slot has an evictable value.
     *
     * @param helps whether a node that is over its limit stores the slot
     */
    int read(
            long now,
            long nowMs,
            List<PrimaryRole> roles,
            Predicate<PrimaryRole> helps,
            int rowsMax) {
        slots.begin(now, roles);
        int read = 0;
        PrimaryRole role = slots.next(helps);
        while (role != null) {
            int rowsRead = read(now, nowMs, role);
            slots.read(rowsRead);
            read += rowsRead;
            role = read < rowsMax ? slots.next(helps) : null;
        }
        return read;
    }

    /** An evicted value may leave its request id behind, so a slot with too many request ids is not evicted from. */
    private boolean mayHaveSome(PrimaryRole role) {
        boolean any = policy == Eviction.ALLKEYS_LRU
                ? role.slot().counts().keys() > 0
                : role.slot().counts().firstExpiryMs() != Long.MAX_VALUE;
        return any && isServed(role) && role.slot().sessions().ids() < slotRequestIdsMax;
    }

    private boolean isServed(PrimaryRole role) {
        return role.active() && !role.switchingTerm() && !role.hasEnded() && !writes.isTaken(role);
    }

    private int read(long now, long nowMs, PrimaryRole role) {
        int slot = role.slot().number();
        int read = 0;
        int bytes = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, slot, readThrough[slot])) {
            readThrough[slot] = null;
            while (read < ROWS_OF_A_SLOT && bytes < BYTES_OF_A_SLOT && cursor.next()) {
                Key key = new Key(slot, cursor.key());
                Row row = Row.of(cursor.row());
                read++;
                bytes += row.bytes().length;
                readThrough[slot] = key.bytes();
                if (row.isPut()
                        && (policy == Eviction.ALLKEYS_LRU || row.expiryMs() != Row.NEVER)) {
                    keep(new Candidate(role, key, row.version(), rank(now, nowMs, slot, key, row)));
                }
            }
        }
        return Math.max(1, read);
    }

    /** Expired values are evicted before all others. */
    private long rank(long now, long nowMs, int slot, Key key, Row row) {
        if (row.expiryMs() != Row.NEVER && row.expiryMs() <= nowMs) {
            return Long.MIN_VALUE;
        }
        return policy == Eviction.VOLATILE_TTL ? row.expiryMs() : uses.of(now, slot, key);
    }

    private void keep(Candidate candidate) {
        kept.removeIf(one -> one.key.equals(candidate.key));
        int at = kept.size();
        while (at > 0 && kept.get(at - 1).rank < candidate.rank) {
            at--;
        }
        kept.add(at, candidate);
        if (kept.size() > KEPT) {
            kept.remove(0);
        }
    }

    /** Removes and returns the best candidate that was not written or accessed since it was sampled; null if none. */
    @Nullable
    Leaving take(long now, long nowMs) {
        while (!kept.isEmpty()) {
            Candidate candidate = kept.remove(kept.size() - 1);
            int slot = candidate.role.slot().number();
            Row row = isServed(candidate.role) ? rows.find(slot, candidate.key) : null;
            if (row != null
                    && row.version().equals(candidate.version)
                    && rank(now, nowMs, slot, candidate.key, row) <= candidate.rank) {
                return new Leaving(candidate.role, candidate.key, row);
            }
        }
        return null;
    }
}
