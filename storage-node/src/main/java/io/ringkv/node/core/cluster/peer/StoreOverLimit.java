package io.ringkv.node.core.cluster.peer;

import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.protocol.Reply;

/**
 * How far a peer's store is over its size limit, in parts per million of the limit, as reported in the peer's replies.
 */
public final class StoreOverLimit {
    private long reported;
    private long coldestIdleMs;
    private boolean isExhausted;
    private boolean isNew;

    public void update(Reply reply) {
        reported = reply.longField(StoreCapacity.OVER_LIMIT_FIELD, 0);
        coldestIdleMs = reply.longField(StoreCapacity.IDLE_FIELD, 0);
        isExhausted = reply.field(StoreCapacity.EXHAUSTED_FIELD) != null;
        isNew = true;
    }

    /** Returns how long the key that the peer would evict next has been unused; 0 if that is unknown. */
    public long coldestIdleMs() {
        return coldestIdleMs;
    }

    public boolean isExhausted() {
        return isExhausted;
    }

    public long reported() {
        return reported;
    }

    /**
     * Returns the reported excess once per report, and 0 afterwards. The next report reflects the evictions that this
     * one causes.
     */
    public long take() {
        long taken = isNew ? reported : 0;
        isNew = false;
        return taken;
    }

    void forget() {
        reported = 0;
        coldestIdleMs = 0;
        isExhausted = false;
        isNew = false;
    }
}
