package io.ringkv.node.core.cluster;

import io.ringkv.node.core.slot.StoreRoom;
import io.ringkv.protocol.Reply;

/** How far a peer's store is over its size limit, in millionths of the limit, as reported in the peer's replies. */
public final class PeerExcess {
    private long told;
    private boolean isNew;

    public void tell(Reply reply) {
        told = reply.longField(StoreRoom.EXCESS, 0);
        isNew = true;
    }

    public long told() {
        return told;
    }

    /**
     * Returns the reported excess once per report, and 0 afterwards. The next report reflects the evictions that this
     * one causes.
     */
    public long take() {
        long taken = isNew ? told : 0;
        isNew = false;
        return taken;
    }

    void forget() {
        told = 0;
        isNew = false;
    }
}
