package io.ringkv.node.core.multikey;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.Limits;

/**
 * The limits for one evaluation of an operation.
 *
 * @param memoryBytes for changed pages and intermediate results
 * @param inBackground whether the operation has locked its slot and is evaluated outside the event loop
 */
public record OperationLimits(
        Limits protocol, int pageBytes, long memoryBytes, boolean inBackground) {
    /** An operation that needs more is restarted in the background, where few run at the same time. */
    private static final long EVENT_LOOP_MEMORY_BYTES = 4 << 20;

    public static OperationLimits onEventLoop(NodeBounds bounds) {
        return new OperationLimits(
                bounds.limits(), bounds.pageBytes(), EVENT_LOOP_MEMORY_BYTES, false);
    }

    /** @param heldBytes the memory that the replies of earlier operations still take */
    public static OperationLimits inBackground(NodeBounds bounds, long heldBytes) {
        return new OperationLimits(
                bounds.limits(),
                bounds.pageBytes(),
                Math.max(EVENT_LOOP_MEMORY_BYTES, bounds.commandBytes() - heldBytes),
                true);
    }
}
