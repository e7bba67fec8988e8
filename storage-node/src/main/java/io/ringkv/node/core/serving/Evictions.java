package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.config.Eviction;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.core.slot.StoreRoom;
import io.ringkv.node.core.takeover.RoleKeeper;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Row;

/**
 * Evicts values from the slots that this node leads while a node that stores them is over its limit. Each primary frees
 * the same fraction of the bytes that it leads, so that values live equally long on every node. Eviction runs at the
 * end of each event loop turn, so a burst of writes cannot get far ahead of it.
 */
public final class Evictions implements StatsSource {
    private static final int ROWS_OF_A_TURN = 4_000;
    private static final int ROWS_OF_A_SAMPLE = 128;
    /** One in this many sampled rows may be evicted. */
    private static final int LEAVING_PART = 8;

    private static final long MILLION = 1_000_000;
    /** How long the sum over all slots, and the finding that no value is evictable, are cached. */
    private static final long PAUSE_NANOS = 100_000_000L;

    private final StoreLimit limit;
    private final StoreRoom room;
    private final SlotTable slots;
    private final RoleKeeper roleKeeper;
    private final Peers peers;
    private final Writes writes;
    private final Purges purges;
    private final AgreedClock clock;
    private final EvictionCandidates candidates;
    private long ledBytes;
    private long ledBytesUntil;
    private long noneUntil;
    private long evicted;

    public Evictions(
            NodeConfig config,
            StoreRoom room,
            SlotTable slots,
            Rows rows,
            AccessTimes uses,
            RoleKeeper roleKeeper,
            Peers peers,
            Writes writes,
            Purges purges,
            AgreedClock clock) {
        this.limit = config.storeLimit();
        this.room = room;
        this.slots = slots;
        this.roleKeeper = roleKeeper;
        this.peers = peers;
        this.writes = writes;
        this.purges = purges;
        this.clock = clock;
        this.candidates = new EvictionCandidates(config, rows, uses, writes);
    }

    @Override
    public Reply addStats(Reply stats) {
        boolean limited = limit.bytesMax() != Long.MAX_VALUE;
        return stats.withItem(StatsSource.count("evicted", evicted))
                .withItem(StatsSource.count("store-bytes", room.usedBytes()))
                .withItem(StatsSource.count("store-bytes-max", limited ? limit.bytesMax() : 0))
                .withItem(Item.of("eviction", limit.eviction().optionName()));
    }

    /**
     * Frees the space required by this turn's writes and by the excess that other nodes report, in parts per million.
     */
    public void endTurn(long now) {
        room.look();
        if (!room.evicts()) {
            return;
        }
        long excess = room.excess();
        for (Peer peer : peers.all()) {
            excess = Math.max(excess, peer.excess().take());
        }
        if (excess > 0 && now >= noneUntil) {
            free(now, 1 + (long) ((double) ledBytes(now) * excess / MILLION));
        }
    }

    /** Returns the bytes of the slots that this node leads, from a briefly cached sum. */
    private long ledBytes(long now) {
        if (now >= ledBytesUntil) {
            ledBytesUntil = now + PAUSE_NANOS;
            ledBytes = 0;
            for (PrimaryRole role : roleKeeper.all()) {
                ledBytes += role.slot().bytes();
            }
        }
        return ledBytes;
    }

    private void free(long now, long bytes) {
        long nowMs = clock.millis(now);
        long enough = slots.bytes().sum() - bytes;
        // Checked before sampling, which flushes this turn's writes and so changes the estimate of
        // the used space.
        boolean isOver = room.excess() > 0;
        int left = ROWS_OF_A_TURN;
        while (left > 0 && slots.bytes().sum() > enough) {
            int read = candidates.read(
                    now,
                    nowMs,
                    roleKeeper.all(),
                    role -> isOver || isOnFull(role),
                    ROWS_OF_A_SAMPLE);
            room.nothingLeaves(read == 0 && limit.eviction() != Eviction.ALLKEYS_LRU);
            if (read == 0) {
                noneUntil = now + PAUSE_NANOS;
                return;
            }
            left -= read;
            int leaving = 1 + read / LEAVING_PART;
            while (leaving > 0 && slots.bytes().sum() > enough && evictNext(now, nowMs)) {
                leaving--;
            }
        }
    }

    /** Whether a follower of the slot is over its limit. */
    private static boolean isOnFull(PrimaryRole role) {
        return role.followers().stream()
                .anyMatch(follower -> follower.peer().excess().reported() > 0);
    }

    private boolean evictNext(long now, long nowMs) {
        EvictionCandidates.Leaving next = candidates.take(now, nowMs);
        if (next == null) {
            return false;
        }
        long expiryMs = next.row().expiryMs();
        if (expiryMs != Row.NEVER && expiryMs <= nowMs) {
            writes.expire(next.role(), next.key(), next.row());
        } else {
            writes.delete(next.role(), next.key(), next.row());
            evicted++;
        }
        purges.soon(next.role());
        return true;
    }
}
