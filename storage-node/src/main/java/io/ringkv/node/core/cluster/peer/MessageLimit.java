package io.ringkv.node.core.cluster.peer;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/** The size of the largest request or reply that the heap of another node allows. */
public record MessageLimit(String node, long bytes) {
    /** The limit while no other node is connected. */
    public static final MessageLimit NONE = new MessageLimit("", Long.MAX_VALUE);

    /** The field in the reply to a node's {@code HELLO}. */
    static final String FIELD = "message-bytes";

    /** Returns the error for a request or reply of this size; null if it is within the limit. */
    public @Nullable Reply refusalOf(long size) {
        return size <= bytes
                ? null
                : Reply.error(
                        ErrorCode.TOO_LARGE,
                        "the heap of " + node + " allows requests and replies of up to "
                                + (bytes >> 20)
                                + " MiB; nothing was written. Split the request, or "
                                + Limits.RAISE_HEAP);
    }
}
