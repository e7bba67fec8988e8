package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.StoredReply;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/**
 * An operation that has been evaluated, with the reply that it gets once it is committed.
 *
 * @param storedReply what is stored under its request id; null if it has none, or the reply is too long for that
 */
record Result(Operation operation, Reply reply, byte @Nullable [] storedReply) {
    Result(Operation operation, Reply reply) {
        this(
                operation,
                reply,
                operation.request().id() == null
                        ? null
                        : StoredReply.encodeIfShort(operation.request(), reply));
    }
}
