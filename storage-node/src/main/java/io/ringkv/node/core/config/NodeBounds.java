package io.ringkv.node.core.config;

import io.ringkv.protocol.Limits;

/**
 * All memory limits of a node.
 *
 * @param rowCacheBytes newest rows kept in memory
 * @param peerBacklogBytes unacknowledged bytes of one peer; above the limit the peer is dropped and catches up later
 * @param copyChunkBytes size of one piece of a slot's copy
 * @param wholeCopyBytes the longest copy that is one piece where half of it could count; of a longer one, the receiver
 *     keeps the pieces until all are there
 * @param copiesInFlightBytes unacknowledged bytes of copies to one peer
 * @param heldValuesBytes values in answers that wait for their confirmation
 * @param openOperationsMax admitted requests without an answer
 * @param slotRequestIdsMax request ids in one slot, limited because a copy takes a key together with its ids. At the
 *     limit, sessions that do not settle their requests can add no more; at twice the limit, no session can
 * @param storeReserveBytes room that puts to this node's own slots leave free in a store in memory, for the largest
 *     value and for values from other primaries
 * @param scriptBytes memory of one script; its reply and the rows that it reads take up to twice as much again
 * @param limits limits of one connection, enforced by the codec and advertised by HELLO
 */
public record NodeBounds(
        long rowCacheBytes,
        long peerBacklogBytes,
        int copyChunkBytes,
        int wholeCopyBytes,
        long copiesInFlightBytes,
        long heldValuesBytes,
        int openOperationsMax,
        int slotRequestIdsMax,
        long storeReserveBytes,
        long scriptBytes,
        Limits limits) {

    /** The defaults are made for a heap of this size. */
    private static final long USUAL_HEAP_BYTES = 256L << 20;

    /** The heap of a node without any rows. */
    private static final long BASE_BYTES = 40L << 20;

    private static final int PIECES_IN_ONE = 64;

    /** The number of copies of one value that a node may have at the same time. */
    private static final int COPIES = 6;

    /** The limit for requests of other nodes that refer to views that have not arrived yet. */
    public static final long EARLY_QUESTION_BYTES = 16 << 20;

    public static final NodeBounds DEFAULT =
            new NodeBounds(48L << 20, 64L << 20, 256 << 10, 4L << 20, 32L << 20, 100_000, 250_000);

    /** Uses the default limits of the protocol. */
    public NodeBounds(
            long rowCacheBytes,
            long peerBacklogBytes,
            int copyChunkBytes,
            long copiesInFlightBytes,
            long heldValuesBytes,
            int openOperationsMax,
            int slotRequestIdsMax) {
        this(
                rowCacheBytes,
                peerBacklogBytes,
                copyChunkBytes,
                PIECES_IN_ONE * copyChunkBytes,
                copiesInFlightBytes,
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                0,
                scriptBytesIn(USUAL_HEAP_BYTES),
                Limits.DEFAULT);
    }

    /**
     * Returns the limit for values of unanswered PUTs, such as those to slots in a take-over. A larger maximum value
     * lowers the limit, because each value exists several times for a moment. The limit always allows one value.
     */
    public long openValuesBytes() {
        int aboveUsual = limits.valueBytesMax() - Limits.DEFAULT.valueBytesMax();
        return Math.max(2 * (heldValuesBytes - aboveUsual), limits.valueBytesMax());
    }

    private static long scriptBytesIn(long heapBytes) {
        return Math.max(4L << 20, Math.min(64L << 20, (heapBytes - (48L << 20)) / 3));
    }

    /** Returns the limit for the keys that open scans have found. It grows with the heap, as the row cache does. */
    public long scanBytes() {
        return Math.max(heldValuesBytes, rowCacheBytes / 3);
    }

    /**
     * Adapts the limits to the heap and the largest value. The backlog of a peer has room for two of the largest
     * values.
     *
     * @param heapBytes the heap without a store in it; a heap below the usual size lowers all limits on kept data,
     *     and a larger one gives a quarter of its surplus to the row cache
     */
    public NodeBounds fitting(Limits configured, long heapBytes) {
        double share = Math.min(1, (double) heapBytes / USUAL_HEAP_BYTES);
        long surplus = Math.max(0, heapBytes - USUAL_HEAP_BYTES);
        return new NodeBounds(
                Math.min(
                        (long) (rowCacheBytes * share) + surplus / 4,
                        heapForCache(configured, heapBytes)),
                Math.max((long) (peerBacklogBytes * share), 2L * configured.valueBytesMax()),
                copyChunkBytes,
                wholeCopyBytes,
                copiesInFlightBytes,
                (long) (heldValuesBytes * share),
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                scriptBytesIn(heapBytes),
                configured);
    }

    /** Returns the heap that is left while the largest value is received, stored and copied to replicas. */
    private static long heapForCache(Limits configured, long heapBytes) {
        return Math.max(0, heapBytes - BASE_BYTES - (long) COPIES * configured.valueBytesMax());
    }

    /** Adapts the limits to a store in memory, which makes a row cache useless. */
    public NodeBounds withStoreInMemory(long reserveBytes) {
        return new NodeBounds(
                0,
                peerBacklogBytes,
                copyChunkBytes,
                wholeCopyBytes,
                copiesInFlightBytes,
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                reserveBytes,
                scriptBytes,
                limits);
    }

    public NodeBounds withWholeCopies(int bytesMax) {
        return new NodeBounds(
                rowCacheBytes,
                peerBacklogBytes,
                copyChunkBytes,
                bytesMax,
                copiesInFlightBytes,
                heldValuesBytes,
                openOperationsMax,
                slotRequestIdsMax,
                storeReserveBytes,
                scriptBytes,
                limits);
    }
}
