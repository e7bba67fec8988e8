package io.ringkv.node.core.storage.slot;

import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.shared.SharedStoreBytes;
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

    /** The part of the limit that rows without a value may take. */
    private static final int SPARE_DIVISOR = 16;

    private static final int NEARLY_FULL_DIVISOR = 4;

    private static final int LAST_SPACE_DIVISOR = 4;

    /** Below this, the memory of an empty index would distort an estimate. */
    private static final double MEMORY_USE_MIN = 0.1;

    private final NodeConfig config;
    private final Rows rows;
    private final StoredBytes stored;
    private final SharedStoreBytes ofAllShards;
    private StoreLimit limit = StoreLimit.NONE;
    private long reserveBytes;
    private long evictionLagMax;

    /** This shard's part of {@link #ofAllShards}. */
    private long sharedBytes;

    private boolean nothingEvictable;
    private boolean full;
    private long diskBytesLeft = Long.MAX_VALUE;
    private boolean isDiskFull;
    private boolean isDiskExhausted;
    private long bytesSinceExhausted;
    private long coldestIdleMs;

    public StoreCapacity(
            NodeConfig config, Rows rows, StoredBytes stored, SharedStoreBytes ofAllShards) {
        this.config = config;
        this.rows = rows;
        this.stored = stored;
        this.ofAllShards = ofAllShards;
        limit(config.storeLimit());
    }

    public StoreLimit limit() {
        return limit;
    }

    public void limit(StoreLimit newLimit) {
        limit = newLimit;
        nothingEvictable = false;
        // A memory store refuses puts within the reserve, so eviction must start before the reserve
        // is reached.
        long reserve = config.bounds().storeReserveBytes();
        reserveBytes =
                reserve + (evicts() ? Math.min(reserve, config.storeLimit().bytesMax() / 4) : 0);
        double values = 2.0 * config.bounds().limits().valueBytesMax();
        evictionLagMax =
                MILLION / EVICTION_LAG_DIVISOR + (long) (values / limit.bytesMax() * MILLION);
    }

    public void diskBytesLeft(long bytes) {
        diskBytesLeft = bytes;
    }

    /** Assumes that further keys need as much memory per byte as the stored ones. */
    public NodeCapacity estimate() {
        double used = (double) ofAllShards.sum();
        double memoryUse = rows.memoryUse();
        double byMemory = memoryUse < MEMORY_USE_MIN || used == 0
                ? Double.POSITIVE_INFINITY
                : used / memoryUse;
        return new NodeCapacity(
                Math.min(
                        limit.bytesMax(), (long) Math.min(byMemory, used + (double) diskBytesLeft)),
                evicts());
    }

    public boolean isDiskFull() {
        return isDiskFull;
    }

    /** Starts or stops refusing puts as a primary. Deletes are always accepted (rule W4). */
    public void diskFull(boolean isFull) {
        isDiskFull = isFull;
    }

    /** Starts or stops refusing values as a replica. The primary sends them again once there is space. */
    public void diskExhausted(boolean isExhausted) {
        isDiskExhausted = isExhausted;
        bytesSinceExhausted = 0;
    }

    /**
     * Takes space of an exhausted disk for a value that the primary has admitted before it knew. If a majority refused that
     * value, the whole consistency group would stop, deletes included.
     */
    public boolean tryTakeLastSpace(long bytes) {
        boolean fits = rows.bytesLeft() >= bytes
                && bytesSinceExhausted + bytes <= diskBytesLeft / LAST_SPACE_DIVISOR;
        bytesSinceExhausted += fits ? bytes : 0;
        return fits;
    }

    /** Whether this node can take this many bytes as a replica, which may use the reserve. */
    public boolean hasSpaceFor(long bytes) {
        return !isDiskExhausted && rows.bytesLeft() >= bytes;
    }

    public boolean evicts() {
        return limit.isLimited() && limit.eviction() != Eviction.NOEVICTION;
    }

    /** Returns the space for further values, negative while the store is over its limit. */
    private long bytesFree() {
        long ofOtherShards = limit.isLimited() ? ofAllShards.sum() - sharedBytes : 0;
        return Math.min(
                rows.bytesLeft() - reserveBytes, limit.bytesMax() - stored.sum() - ofOtherShards);
    }

    /** Returns the space for rows that are merely useful. They get less as the store fills up, unless it evicts. */
    public long spareBytes() {
        long spare = limit.bytesMax() / SPARE_DIVISOR;
        return evicts() ? spare : Math.max(0, Math.min(spare, bytesFree() / 2));
    }

    /** Whether half of the space is used, in a store that refuses writes when it is full. */
    public boolean isHalfFull() {
        return !evicts() && bytesFree() < ofAllShards.sum();
    }

    /** Whether the store will soon refuse writes if it keeps growing. */
    public boolean isNearlyFull() {
        return !evicts() && bytesFree() < stored.sum() / NEARLY_FULL_DIVISOR;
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
        result = !isDiskFull && hasSpaceFor(reserveBytes / 2)
                ? result
                : result.with(EXHAUSTED_FIELD, 1);
        return overLimit == 0 ? result : result.with(OVER_LIMIT_FIELD, overLimit);
    }

    /** Tells the other shards what this one stores, and updates whether the node is reported as full, with hysteresis. */
    public void endTurn() {
        if (stored.sum() != sharedBytes) {
            ofAllShards.add(stored.sum() - sharedBytes);
            sharedBytes = stored.sum();
        }
        boolean staysFull = evicts()
                ? overLimit() > toleratedOverLimit() / 2
                : bytesFree() < limit.bytesMax() / SMALL_MARGIN_DIVISOR;
        full = rejectsPutsAt(overLimit()) || full && staysFull;
    }

    public boolean full() {
        return full;
    }

    /** Returns this shard's bytes that count for the limit. */
    public long usedBytes() {
        return config.bounds().hasStoreInMemory()
                        && limit.bytesMax() == config.storeLimit().bytesMax()
                ? Math.max(stored.sum(), limit.bytesMax() - rows.bytesLeft())
                : stored.sum();
    }

    /** Returns the most that all shards have stored since the process started. */
    public long peakBytes() {
        return ofAllShards.peak();
    }
}
