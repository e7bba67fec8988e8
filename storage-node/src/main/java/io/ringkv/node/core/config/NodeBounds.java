package io.ringkv.node.core.config;

import io.ringkv.protocol.Limits;

/**
 * All memory limits of a node.
 *
 * @param rowCacheBytes size of the row cache
 * @param peerBacklogBytes unacknowledged bytes of one peer; above the limit the peer is dropped and catches up later
 * @param transferChunkBytes size of one chunk of a slot transfer
 * @param singleChunkBytes when a transfer must be applied atomically (rule G3), the largest one that is sent as a single
 *     chunk; the receiver stages the chunks of a larger one until it has them all
 * @param transferInFlightBytes unacknowledged bytes of slot transfers to one peer
 * @param heldValuesBytes values in replies that wait for read confirmation
 * @param openOperationsMax requests in flight
 * @param slotRequestIdsMax request ids in one slot, limited because a transfer sends a key together with its ids. At
 *     the limit, sessions that do not acknowledge their replies can add no more; at twice the limit, no session can
 * @param storeReserveBytes space that puts to this node's own slots leave free in a memory store, for the largest value
 *     and for values from other primaries
 * @param scriptBytes memory of one script; its reply and the rows that it reads take up to twice as much again
 * @param pageBytes the size above which a page of a collection is split
 * @param limits limits of one connection, enforced by the codec and advertised by HELLO
 */
public record NodeBounds(
        long rowCacheBytes,
        long peerBacklogBytes,
        int transferChunkBytes,
        int singleChunkBytes,
        long transferInFlightBytes,
        long heldValuesBytes,
        int openOperationsMax,
        int slotRequestIdsMax,
        long storeReserveBytes,
        long scriptBytes,
        int pageBytes,
        Limits limits) {

    /** The defaults are made for a heap of this size. */
    private static final long DEFAULT_HEAP_BYTES = 256L << 20;

    /** The heap of a node without any rows. */
    private static final long BASE_BYTES = 40L << 20;

    private static final int VALUES_DIVISOR = 32;
    private static final int PAGE_BYTES = 1 << 10;

    private static final int SINGLE_CHUNK_FACTOR = 64;

    /** The number of in-memory copies of one value that may exist at the same time. */
    private static final int COPIES_PER_VALUE = 6;

    /** The limit for requests of other nodes that refer to views that have not arrived yet. */
    public static final long EARLY_REQUEST_BYTES = 16 << 20;

    public static final NodeBounds DEFAULT =
            new NodeBounds(48L << 20, 64L << 20, 256 << 10, 4L << 20, 32L << 20, 100_000, 250_000);

    /** Uses the default limits of the protocol. */
    public NodeBounds(
            long rowCacheBytes,
            long peerBacklogBytes,
            int transferChunkBytes,
            long transferInFlightBytes,
            long heldValuesBytes,
            int openOperationsMax,
            int slotRequestIdsMax) {
        this(
                rowCacheBytes,
                peerBacklogBytes,
                transferChunkBytes,
                SINGLE_CHUNK_FACTOR * transferChunkBytes,
                transferInFlightBytes,
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                0,
                scriptBytesIn(DEFAULT_HEAP_BYTES),
                PAGE_BYTES,
                Limits.DEFAULT);
    }

    /**
     * Returns the limit for values of in-flight PUTs, such as those to slots in a failover. A larger maximum value size
     * lowers the limit, because each value is briefly in memory several times. The limit always allows one value.
     */
    public long openValuesBytes() {
        int aboveDefault = limits.valueBytesMax() - Limits.DEFAULT.valueBytesMax();
        return Math.max(2 * (heldValuesBytes - aboveDefault), limits.valueBytesMax());
    }

    /** Returns the limit for the pages that one operation changes, and for its intermediate results. */
    public long commandBytes() {
        return Math.max(scriptBytes, rowCacheBytes / 2);
    }

    /**
     * Returns the limit for the rows that a cross-slot transaction reads, and for those that it writes. They are in
     * memory several times while they travel.
     */
    public long crossSlotBytes() {
        return Math.min(
                limits.transactionBytesMax(),
                Math.max(commandBytes() / 2, 3L * limits.valueBytesMax()));
    }

    private static long scriptBytesIn(long heapBytes) {
        return Math.max(4L << 20, Math.min(64L << 20, (heapBytes - (48L << 20)) / 3));
    }

    /**
     * Returns the limit for the keys that in-flight scans have collected. It grows with the heap, as the row cache
     * does.
     */
    public long scanBytes() {
        return Math.max(heldValuesBytes, rowCacheBytes / 3);
    }

    /** Returns the limit for each of these: the cluster's subscriptions, blocked clients, wait queues, and tracked keys. */
    public long subscriptionBytes() {
        return Math.max(1 << 20, scanBytes() / 4);
    }

    /** Returns the limit for the messages that wait for their commit, for other nodes, or for one node's acknowledgement. */
    public long messageBytes() {
        return Math.max(1 << 20, heldValuesBytes / 4);
    }

    /**
     * Adapts the limits to the heap and the maximum value size. The backlog of a peer can hold two values of that size.
     *
     * @param heapBytes the heap excluding a memory store; a heap below the default size lowers all limits on buffered
     *     data, and a larger one gives a quarter of its surplus to the row cache, and a 32nd to values in replies
     */
    public NodeBounds scaledTo(Limits configured, long heapBytes) {
        double scale = Math.min(1, (double) heapBytes / DEFAULT_HEAP_BYTES);
        return new NodeBounds(
                Math.min(
                        (long) (rowCacheBytes * scale) + surplus(heapBytes) / 4,
                        heapForCache(configured, heapBytes)),
                Math.max((long) (peerBacklogBytes * scale), 2L * configured.valueBytesMax()),
                transferChunkBytes,
                singleChunkBytes,
                transferInFlightBytes,
                (long) (heldValuesBytes * scale) + surplus(heapBytes) / VALUES_DIVISOR,
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                scriptBytesIn(heapBytes),
                pageBytes,
                configured);
    }

    private static long surplus(long heapBytes) {
        return Math.max(0, heapBytes - DEFAULT_HEAP_BYTES);
    }

    /**
     * Returns a value size that lowers no other limit below that of the default heap. The steps lie between round heap
     * sizes, of which some garbage collectors report less than others.
     */
    public static int defaultValueBytesMax(long heapBytes) {
        return (heapBytes >= 800L << 20 ? 16 : heapBytes >= 400L << 20 ? 4 : 1) << 20;
    }

    /** Returns the heap that is left while the largest value is received, stored and copied to replicas. */
    private static long heapForCache(Limits configured, long heapBytes) {
        return Math.max(
                0, heapBytes - BASE_BYTES - (long) COPIES_PER_VALUE * configured.valueBytesMax());
    }

    /** Adapts the limits to a memory store, which makes a row cache useless. */
    public NodeBounds withStoreInMemory(long reserveBytes) {
        return new NodeBounds(
                0,
                peerBacklogBytes,
                transferChunkBytes,
                singleChunkBytes,
                transferInFlightBytes,
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                reserveBytes,
                scriptBytes,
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
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                scriptBytes,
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
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                scriptBytes,
                bytes,
                limits);
    }
}
