package io.ringkv.node.core.slot;

import io.ringkv.node.core.config.Eviction;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.protocol.Reply;

/**
 * The free capacity under this node's store limit. Replicas of other primaries' slots use it too, and only those
 * primaries can evict their keys. So each reply to another node reports how far this node is over its limit.
 */
public final class StoreCapacity {
    /** The reply field with this node's {@link #overLimit}. A node within its limit omits it. */
    public static final String OVER_LIMIT_FIELD = "excess";

    /** The reply field with the idle time of the key that this node would evict next, if it evicts by LRU. */
    public static final String IDLE_FIELD = "idle-ms";

    /** The reply field of a node that refuses replicated values, or is about to. */
    public static final String EXHAUSTED_FIELD = "exhausted";

    private static final long MILLION = 1_000_000;
    /**
     * Eviction lags behind writes. Puts are refused if the excess is above 1/8 of the limit plus two maximum-size
     * values.
     */
    private static final int EVICTION_LAG_DIVISOR = 8;
    /** If this node has nothing to evict, it tolerates 1/64 of the limit while other primaries find keys to evict. */
    private static final int SMALL_MARGIN_DIVISOR = 64;

    private final StoreLimit limit;
    private final Rows rows;
    private final StoredBytes stored;
    private final long reserveBytes;
    private final long evictionLagMax;
    private boolean nothingEvictable;
    private boolean full;
    private boolean isDiskExhausted;
    private long coldestIdleMs;

    public StoreCapacity(NodeConfig config, Rows rows, StoredBytes stored) {
        this.limit = config.storeLimit();
        this.rows = rows;
        this.stored = stored;
        // A memory store refuses puts within the reserve, so eviction must start before the reserve
        // is reached.
        this.reserveBytes = config.bounds().storeReserveBytes() * (evicts() ? 2 : 1);
        double values = 2.0 * config.bounds().limits().valueBytesMax();
        this.evictionLagMax =
                MILLION / EVICTION_LAG_DIVISOR + (long) (values / limit.bytesMax() * MILLION);
    }

    public void diskExhausted(boolean isExhausted) {
        isDiskExhausted = isExhausted;
    }

    /** Whether this node can take this many bytes as a replica, which may use the reserve. */
    public boolean hasSpaceFor(long bytes) {
        return !isDiskExhausted && rows.bytesLeft() >= bytes;
    }

    public boolean evicts() {
        return limit.eviction() != Eviction.NOEVICTION;
    }

    /** Returns the space for further values, negative while the store is over its limit. */
    private long bytesFree() {
        return Math.min(rows.bytesLeft() - reserveBytes, limit.bytesMax() - stored.sum());
    }

    /** Returns how far the store is over its limit, in parts per million of the limit. */
    public long overLimit() {
        long over = -bytesFree();
        return over <= 0 ? 0 : 1 + (long) ((double) over / limit.bytesMax() * MILLION);
    }

    /** Sets whether this node's primary slots have no evictable key. */
    public void nothingEvictable(boolean none) {
        nothingEvictable = none;
    }

    public boolean rejectsPutsAt(long overLimit) {
        return overLimit > toleratedOverLimit();
    }

    private long toleratedOverLimit() {
        return !evicts() ? 0 : nothingEvictable ? MILLION / SMALL_MARGIN_DIVISOR : evictionLagMax;
    }

    public void coldestIdleMs(long millis) {
        coldestIdleMs = millis;
    }

    /** Adds the three fields above to a reply to another node, unless they are 0. */
    public Reply withOverLimit(Reply reply) {
        long overLimit = overLimit();
        Reply result = coldestIdleMs == 0 ? reply : reply.with(IDLE_FIELD, coldestIdleMs);
        result = hasSpaceFor(reserveBytes / 2) ? result : result.with(EXHAUSTED_FIELD, 1);
        return overLimit == 0 ? result : result.with(OVER_LIMIT_FIELD, overLimit);
    }

    /** Updates whether the node is reported as full, with hysteresis. */
    public void updateFull() {
        boolean staysFull = evicts()
                ? overLimit() > toleratedOverLimit() / 2
                : bytesFree() < limit.bytesMax() / SMALL_MARGIN_DIVISOR;
        full = rejectsPutsAt(overLimit()) || full && staysFull;
    }

    public boolean full() {
        return full;
    }

    /** Returns the bytes that count for the limit. */
    public long usedBytes() {
        long unlimited = Long.MAX_VALUE;
        return limit.bytesMax() == unlimited
                ? stored.sum()
                : limit.bytesMax() - Math.min(rows.bytesLeft(), limit.bytesMax() - stored.sum());
    }
}
