package io.ringkv.node.core.execution.maintenance;

import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

/**
 * Evicts values from the slots that this node leads while a node that stores them is over its limit. Each primary frees
 * the same fraction of the bytes that it leads, unless another primary has much colder keys. Eviction runs at the
 * end of each event loop turn, so a burst of writes cannot get far ahead of it.
 */
final class Evictions implements StatsSource {
    /** The rows that a turn may sample, besides those for the keys that it has created. */
    static final int ROWS_PER_TURN = 4_000;

    private static final int ROWS_PER_SAMPLE = 128;
    /** One in this many sampled rows may be evicted. */
    private static final int SAMPLED_PER_EVICTION = 8;

    private static final long MILLION = 1_000_000;
    /** How long the sum over all slots, and the finding that no value is evictable, are cached. */
    private static final long CACHE_NANOS = 100_000_000L;

    /** A key is spared while another primary has one that has been unused this many times as long. */
    private static final int COLDER_FACTOR = 2;

    /** When eviction falls this far behind, only much hotter keys are spared, so that all primaries work on it. */
    private static final long URGENT_PPM = MILLION / 32;

    private static final int URGENT_COLDER_FACTOR = 8;

    /** If the excess has not fallen for this long, the colder keys are not on the node that is full. */
    private static final long SPARE_NANOS_MAX = 2_000_000_000L;

    private final StoreCapacity capacity;
    private final SlotTable slots;
    private final PrimaryRoles roles;
    private final Peers peers;
    private final WritePath writes;
    private final SlotClaims claims;
    private final Expiries expiries;
    private final PageCollector collector;
    private final FlushedKeyCollector flushedKeys;
    private final ClusterClock clock;
    private final EvictionCandidates candidates;
    private long primaryBytes;
    private long primaryBytesValidUntil;
    private long nothingEvictableUntil;
    private boolean isBehind;
    private long newKeysBefore;
    private long evicted;
    private long pagesLeft;
    private long nextReportAt;
    private long lastExcessPpm;
    private long excessFellAt;

    Evictions(
            MaintenanceContext context,
            SlotClaims claims,
            Expiries expiries,
            PageCollector collector,
            FlushedKeyCollector flushedKeys) {
        this.capacity = context.capacity();
        this.slots = context.slots();
        this.roles = context.roles();
        this.peers = context.peers();
        this.writes = context.writes();
        this.claims = claims;
        this.expiries = expiries;
        this.collector = collector;
        this.flushedKeys = flushedKeys;
        this.clock = context.clock();
        this.candidates = new EvictionCandidates(context, claims, expiries);
    }

    @Override
    public Reply addStats(Reply stats) {
        StoreLimit limit = capacity.limit();
        return stats.withItem(StatsSource.count("evicted", evicted))
                .withItem(StatsSource.count("store-bytes", capacity.usedBytes()))
                .withItem(StatsSource.count("store-bytes-peak", capacity.peakBytes()))
                .withItem(StatsSource.count(
                        "store-bytes-max", limit.isLimited() ? limit.bytesMax() : 0))
                .withItem(Item.of("eviction", limit.eviction().optionName()));
    }

    /** Whether the last turn has evicted keys, but too few. */
    boolean isBehind() {
        return isBehind;
    }

    /** Evicts at once, before the next operations lock these slots again. */
    void slotsUnlocked(long now) {
        nothingEvictableUntil = now;
        endTurn(now);
    }

    /**
     * Frees the space required by this turn's writes and by the excess that other nodes report, in parts per million.
     */
    void endTurn(long now) {
        capacity.endTurn();
        long newKeys = writes.log.written().newKeys() - newKeysBefore;
        newKeysBefore += newKeys;
        isBehind = false;
        if (!capacity.evicts()) {
            return;
        }
        Eviction policy = capacity.limit().eviction();
        candidates.usePolicy(policy);
        boolean usesLru = policy.order() == Eviction.Order.LRU;
        long overLimitPpm = capacity.overLimit();
        for (Peer peer : peers.all()) {
            overLimitPpm = Math.max(overLimitPpm, peer.storeOverLimit().take());
        }
        long idleMsMin = usesLru ? idleMsToEvict(now) : 0;
        boolean mustFree = overLimitPpm > 0 && now >= nothingEvictableUntil;
        if (mustFree) {
            double fraction = (double) Math.min(overLimitPpm, MILLION) / MILLION;
            long rowsMax = ROWS_PER_TURN + 2 * SAMPLED_PER_EVICTION * newKeys;
            free(now, 1 + (long) (primaryBytes(now) * fraction), idleMsMin, rowsMax);
        }
        if (usesLru && (mustFree || now >= nextReportAt)) {
            reportColdest(now);
        }
    }

    /** Returns how long a key must have been unused to be evicted before those of the other primaries. */
    private long idleMsToEvict(long now) {
        long excessPpm = capacity.overLimit();
        long coldestIdleMs = 0;
        for (Peer peer : peers.all()) {
            excessPpm = Math.max(excessPpm, peer.storeOverLimit().reported());
            coldestIdleMs = Math.max(coldestIdleMs, peer.storeOverLimit().coldestIdleMs());
        }
        excessFellAt = lastExcessPpm == 0 || excessPpm < lastExcessPpm ? now : excessFellAt;
        lastExcessPpm = excessPpm;
        if (now - excessFellAt > SPARE_NANOS_MAX) {
            return 0;
        }
        return coldestIdleMs / (excessPpm > URGENT_PPM ? URGENT_COLDER_FACTOR : COLDER_FACTOR);
    }

    /** The others must know this before the first eviction, so it does not wait for a full store. */
    private void reportColdest(long now) {
        long nowMs = clock.millis(now);
        EvictionCandidates.Victim coldest = candidates.best(now, nowMs);
        if (coldest == null
                && candidates.read(now, nowMs, roles.all(), role -> true, SAMPLED_PER_EVICTION)
                        > 0) {
            coldest = candidates.best(now, nowMs);
        }
        capacity.coldestIdleMs(coldest == null ? 0 : coldest.idleMs());
        nextReportAt = now + CACHE_NANOS;
    }

    /** Returns the bytes of the slots that this node leads, from a briefly cached sum. */
    private long primaryBytes(long now) {
        if (now >= primaryBytesValidUntil) {
            primaryBytesValidUntil = now + CACHE_NANOS;
            primaryBytes = 0;
            for (PrimaryRole role : roles.all()) {
                primaryBytes += role.slot().bytes();
            }
        }
        return primaryBytes;
    }

    private void free(long now, long bytes, long idleMsMin, long rowsMax) {
        long nowMs = clock.millis(now);
        long targetBytes = slots.bytes().sum() - bytes;
        // Checked before sampling, which flushes this turn's writes and so changes the estimate of
        // the used space.
        boolean isOverLimit = capacity.overLimit() > 0;
        long rowsLeft = rowsMax;
        long evictedBefore = evicted;
        pagesLeft = ROWS_PER_TURN;
        while (rowsLeft > 0 && mustFree(now, targetBytes)) {
            int read = candidates.read(
                    now,
                    nowMs,
                    roles.all(),
                    role -> isOverLimit || hasFullFollower(role),
                    ROWS_PER_SAMPLE);
            PrimaryRole locked = candidates.skipped();
            if (locked != null) {
                claims.claim(locked);
            }
            capacity.nothingEvictable(
                    read == 0 && locked == null && capacity.limit().eviction().isVolatile());
            if (read == 0) {
                nothingEvictableUntil = now + CACHE_NANOS;
                return;
            }
            rowsLeft -= read;
            for (int i = 0; i <= read / SAMPLED_PER_EVICTION && mustFree(now, targetBytes); i++) {
                EvictionCandidates.Victim next = candidates.best(now, nowMs);
                if (next == null) {
                    if (i == 0 && capacity.limit().eviction().isVolatile()) {
                        expiries.updateFirstExpiries(now);
                    }
                    break;
                }
                if (next.idleMs() < idleMsMin && !next.row().hasExpiredAt(nowMs)) {
                    return;
                }
                candidates.removeBest();
                evict(next, nowMs);
            }
        }
        isBehind = rowsLeft <= 0 && evicted > evictedBefore;
    }

    /** Flushed keys and the pages of evicted collections go first, so that no other keys are evicted in their place. */
    private boolean mustFree(long now, long targetBytes) {
        if (slots.bytes().sum() > targetBytes) {
            pagesLeft = collector.work(now, pagesLeft);
        }
        return slots.bytes().sum() > targetBytes && !collector.hurry() && !flushedKeys.hurry();
    }

    /** Whether a follower of the slot is over its limit. */
    private static boolean hasFullFollower(PrimaryRole role) {
        return role.followers().stream()
                .anyMatch(follower -> follower.peer().storeOverLimit().reported() > 0);
    }

    private void evict(EvictionCandidates.Victim next, long nowMs) {
        if (next.row().hasExpiredAt(nowMs)) {
            writes.internal.expire(next.role(), next.key(), next.row(), nowMs);
        } else {
            writes.internal.evict(next.role(), next.key(), next.row());
            evicted++;
        }
    }
}
