package io.ringkv.redis.request;

import io.ringkv.protocol.record.RequestId;

/**
 * The request id under which the result of a write is stored, so that a retry gets the same reply.
 *
 * @param settled the number up to which the session retries no request; -1 if the sender does not say
 * @param isOfNode whether a node has added the id, which must therefore never be the reason for a refusal
 * @param storesWithoutWrite whether a cross-slot transaction stores its reply even if it writes nothing
 */
public record Deduplication(
        RequestId id, long settled, boolean isOfNode, boolean storesWithoutWrite) {
    public Deduplication(RequestId id, long settled) {
        this(id, settled, false, true);
    }

    public Deduplication ofNode(boolean alwaysStores) {
        return new Deduplication(id, settled, true, alwaysStores);
    }
}
