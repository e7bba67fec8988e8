package io.ringkv.node.core.config;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.tree.PageReader;

/**
 * The limits of single operations and connections. What they take together comes from the {@link MemoryBudget}.
 *
 * @param rowCacheBytes the size to which the row cache may grow
 * @param peerBacklogBytes unacknowledged bytes of one peer; above the limit the peer is dropped and catches up later
 * @param transferChunkBytes size of one chunk of a slot transfer
 * @param singleChunkBytes when a transfer must be applied atomically (rule G3), the largest one that is sent as a single
 *     chunk; the receiver stages the chunks of a larger one until it has them all
 * @param transferInFlightBytes unacknowledged bytes of slot transfers to one peer
 * @param memoryBytes the size of the process's memory budget
 * @param openOperationsMax requests in flight
 * @param slotRequestIdsMax request ids in one slot, limited because a transfer sends a key together with its ids. At
 *     the limit, sessions that do not acknowledge their replies can add no more; at twice the limit, no session can
 * @param storeReserveBytes space that puts to this node's own slots leave free in a memory store, for the largest value
 *     and for values from other primaries
 * @param pageBytes the size above which a page of a collection is split
 * @param limits limits of one connection, enforced by the codec and advertised by HELLO
 */
public record NodeBounds(
        long rowCacheBytes,
        long peerBacklogBytes,
        int transferChunkBytes,
        int singleChunkBytes,
        long transferInFlightBytes,
        long memoryBytes,
        int openOperationsMax,
        int slotRequestIdsMax,
        long storeReserveBytes,

        int pageBytes,
        Limits limits) {

    private static final long SCRIPT_BYTES = 64L << 20;
    private static final long PEER_BACKLOG_BYTES_MAX = 64L << 20;
    private static final int TRANSFER_CHUNK_BYTES = 256 << 10;
    private static final long TRANSFER_IN_FLIGHT_BYTES = 4L << 20;
    private static final int OPEN_OPERATIONS_MAX = 100_000;
    private static final int SLOT_REQUEST_IDS_MAX = 250_000;
    private static final int EVENT_LOOP_VALUE_BYTES_MAX = 16 << 20;

    private static final int SINGLE_CHUNK_FACTOR = 64;
    private static final long LOG_TAIL_CHUNKS = 128;
    private static final long DELTA_LOG_BYTES_MAX = 8L << 20;
    private static final long TOMBSTONES_KEPT_MAX = 1 << 17;

    public static final NodeBounds DEFAULT = of(Limits.DEFAULT, 256L << 20);

    /** Uses the default limits of the protocol. */
    public NodeBounds(
            long rowCacheBytes,
            long peerBacklogBytes,
            int transferChunkBytes,
            long transferInFlightBytes,
            long memoryBytes,
            int openOperationsMax,
            int slotRequestIdsMax) {
        this(
                rowCacheBytes,
                peerBacklogBytes,
                transferChunkBytes,
                SINGLE_CHUNK_FACTOR * transferChunkBytes,
                transferInFlightBytes,
                memoryBytes,
                openOperationsMax,
                slotRequestIdsMax,
                0,
                PageReader.PAGE_BYTES,
                Limits.DEFAULT);
    }

    /** @param heapBytes the heap of the process, excluding a memory store */
    public static NodeBounds of(Limits limits, long heapBytes) {
        MemoryBudget budget = new MemoryBudget(MemoryBudget.bytesIn(heapBytes));
        long backlogBytes =
                Math.min(PEER_BACKLOG_BYTES_MAX, budget.limitAlone(Purpose.REPLICATION));
        return new NodeBounds(
                budget.limitAlone(Purpose.ROW_CACHE),
                Math.max(backlogBytes, 2L * limits.valueBytesMax()),
                TRANSFER_CHUNK_BYTES,
                SINGLE_CHUNK_FACTOR * TRANSFER_CHUNK_BYTES,
                TRANSFER_IN_FLIGHT_BYTES,
                budget.totalBytes(),
                OPEN_OPERATIONS_MAX,
                SLOT_REQUEST_IDS_MAX,
                0,
                PageReader.PAGE_BYTES,
                limits);
    }

    /** Returns the limit for the pages that one operation changes, and for its intermediate results. */
    public long commandBytes() {
        return memoryBytes / 2;
    }

    /**
     * Returns the limit for the keys that an operation writes, and for the rows that a cross-slot transaction reads or writes.
     * They are in memory several times while they travel. Unless they can be staged, they must fit into one message. In a
     * memory store, they must fit into its reserve.
     */
    public long rowBytes(boolean canStage) {
        long inOneMessage = Math.min(limits.messagesBytesMax(), limits.operationBytesMax());
        long bytes =
                Math.min(inOneMessage, Math.max(commandBytes() / 2, 3L * limits.valueBytesMax()));
        long inStore = storeReserveBytes == 0 ? Long.MAX_VALUE : storeReserveBytes / 4 * 3;
        return canStage ? Math.max(bytes, Math.min(inStore, commandBytes() / 3)) : bytes;
    }

    /** Returns the size of the largest request or reply that this node can take from another one. */
    public long messageBytes() {
        return Math.max(
                limits.commandBytesMax(),
                Math.min(Limits.VALUE_BYTES_CEILING, commandBytes() / 4 * 3));
    }

    /** Returns how many rows a large operation writes in one turn. With the tiny pages of tests, small ones take several too. */
    public int rowsPerTurn() {
        return pageBytes < PageReader.PAGE_BYTES ? pageBytes / 64 : 1_024;
    }

    /** Returns how many tombstones the slots that a shard leads may keep, however few keys they have. Tests keep only some. */
    public long tombstonesKept() {
        return pageBytes < PageReader.PAGE_BYTES
                ? transferChunkBytes / 32
                : Math.min(TOMBSTONES_KEPT_MAX, memoryBytes >> 10);
    }

    /** Returns the limit for the Lua values of one script. */
    public long scriptBytes() {
        return Math.max(Math.min(SCRIPT_BYTES, commandBytes()), commandBytes() / 2);
    }

    /** Returns the size of the script cache. It does not shrink, because not all clients send a script again. */
    public long scriptSourceBytes() {
        return Math.max(4L << 20, Math.min(16L << 20, memoryBytes / 16));
    }

    /** Returns the size to which a shard's log tail may grow; at most 32 MiB with the default chunks. */
    public long logTailBytes() {
        return Math.min(LOG_TAIL_CHUNKS * transferChunkBytes, memoryBytes / 32);
    }

    /** Returns the size to which a shard's delta log may grow. In a memory store, deltas would save nothing. */
    public long deltaLogBytes() {
        long bytes = pageBytes < PageReader.PAGE_BYTES ? 16L * pageBytes : DELTA_LOG_BYTES_MAX;
        return storeReserveBytes > 0 ? 0 : Math.min(bytes, memoryBytes / 32);
    }

    /** Returns the limit for the keys that one scan collects. */
    public long scanBytes() {
        return memoryBytes / 4;
    }

    /** Returns the size at which a list of keys ends. With its last key, it still fits into a reply. */
    public long keyListBytes() {
        return Math.max(Limits.OPERATION_BYTES_MAX, limits.messagesBytesMax() - (1 << 20));
    }

    public StringLimits strings() {
        return new StringLimits(limits, pageBytes);
    }

    /** Returns the largest value that a command handles on the event loop, outside the memory budget. */
    public int eventLoopValueBytes() {
        return Math.min(limits.valueBytesMax(), EVENT_LOOP_VALUE_BYTES_MAX);
    }

    /** The steps lie between round heap sizes, of which some garbage collectors report less than others. */
    public static int defaultValueBytesMax(long heapBytes) {
        if (heapBytes >= 1_600L << 20) {
            return Limits.VALUE_BYTES_CEILING;
        }
        return (heapBytes >= 800L << 20 ? 16 : heapBytes >= 400L << 20 ? 4 : 1) << 20;
    }

    /** Adapts the limits to a memory store, which makes a row cache useless. */
    public boolean hasStoreInMemory() {
        return storeReserveBytes > 0;
    }

    public NodeBounds withStoreInMemory(long reserveBytes) {
        return new NodeBounds(
                0,
                peerBacklogBytes,
                transferChunkBytes,
                singleChunkBytes,
                transferInFlightBytes,
                memoryBytes,
                openOperationsMax,
                slotRequestIdsMax,
                reserveBytes,
                pageBytes,
                limits);
    }

    public NodeBounds withSingleChunkBytes(int bytesMax) {
        return new NodeBounds(
                rowCacheBytes,
                peerBacklogBytes,
                transferChunkBytes,
                bytesMax,
                transferInFlightBytes,
                memoryBytes,
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                pageBytes,
                limits);
    }

    /** Tiny pages let tests reach every split and merge with few elements. */
    public NodeBounds withPageBytes(int bytes) {
        return new NodeBounds(
                rowCacheBytes,
                peerBacklogBytes,
                transferChunkBytes,
                singleChunkBytes,
                transferInFlightBytes,
                memoryBytes,
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                bytes,
                limits);
    }
}
