package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;

import org.jspecify.annotations.Nullable;

/**
 * The limits for one evaluation of an operation.
 *
 * @param format that of the cluster
 * @param memoryBytes for changed pages and intermediate results
 * @param memory for those, and for everything else that the evaluation holds
 * @param inBackground whether the operation has locked its slot and is evaluated outside the event loop
 */
public record OperationLimits(
        NodeBounds bounds,
        StringLimits strings,
        int format,
        long memoryBytes,
        WorkingMemory memory,
        boolean inBackground) {
    /** An operation that needs more is restarted in the background, where it reserves from the memory budget. */
    private static final long EVENT_LOOP_MEMORY_BYTES = 4 << 20;

    /** So that a command on one flat string, which holds the old and the new value, stays on the event loop. */
    private static final int EVENT_LOOP_VALUES = 2;

    public static OperationLimits onEventLoop(NodeBounds bounds, int format) {
        return onEventLoop(bounds, format, null);
    }

    /** @param reservation for an operation whose result outlasts the turn */
    public static OperationLimits onEventLoop(
            NodeBounds bounds, int format, @Nullable Reservation reservation) {
        long allBytes =
                EVENT_LOOP_MEMORY_BYTES + (long) EVENT_LOOP_VALUES * bounds.eventLoopValueBytes();
        return new OperationLimits(
                bounds,
                bounds.strings(),
                format,
                EVENT_LOOP_MEMORY_BYTES,
                WorkingMemory.onEventLoop(allBytes, reservation),
                false);
    }

    public static OperationLimits inBackground(
            NodeBounds bounds, int format, WorkingMemory memory) {
        return new OperationLimits(
                bounds, bounds.strings(), format, bounds.commandBytes(), memory, true);
    }

    /** This is 256, and less with the tiny pages of tests, so that their small collections take several turns too. */
    public int pagesPerTurn() {
        return pageBytes() / 4;
    }

    /** Returns the size of the pages that an operation in the background may change in place: about 3 MiB. */
    long overwritableBytes() {
        return 12L * pagesPerTurn() * pageBytes();
    }

    /** Returns the size to which those pages may grow. */
    long overwrittenBytesMax() {
        return 3 * overwritableBytes() / 2;
    }

    public Limits protocol() {
        return bounds.limits();
    }

    public int pageBytes() {
        return bounds.pageBytes();
    }
}
