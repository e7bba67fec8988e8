package io.ringkv.node.core.cluster.peer;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/**
 * Makes one peer fsync the slot transfers that it received, whatever durability is configured for writes. The previous
 * replicas had the data on disk long ago, so a transfer must not expose that data to a power failure of the new
 * replicas.
 */
public final class PeerSyncs implements Peer.ReplyHandler {
    /** The mode of {@code DIGEST} in which the peer replies once everything sent before is on its disk. */
    public static final String MODE = "synced";

    private final Peer peer;
    private long syncsRequested;
    private long syncsCompleted;
    private boolean needed;
    private boolean inFlight;

    PeerSyncs(Peer peer) {
        this.peer = peer;
    }

    /** Returns the number of sync requests so far. The next request covers everything sent before it. */
    public long syncsRequested() {
        return syncsRequested;
    }

    public boolean hasSyncedSince(long requestedBefore) {
        return syncsCompleted > requestedBefore;
    }

    /** Records that a slot transfer needs a sync. */
    public void markNeeded() {
        needed = true;
    }

    /** Only one sync request is in flight at a time. */
    public void requestIfNeeded() {
        if (needed && !inFlight && peer.ready()) {
            needed = false;
            inFlight = true;
            syncsRequested++;
            peer.sendRequest(request(), this);
        }
    }

    public static Request request() {
        return Request.builder(Verb.DIGEST)
                .option(Option.MODE, MODE)
                .value(new SlotTerms().encode())
                .build();
    }

    @Override
    public void reply(Reply reply) {
        inFlight = false;
        if (reply.isOk()) {
            syncsCompleted = syncsRequested;
        } else {
            needed = true;
        }
    }

    /**
     * No retry: the peer's replicas are now out of sync anyway. A sync is requested again after the next transfer, or
     * when a replica turns out to be complete.
     */
    @Override
    public void lost() {
        inFlight = false;
    }
}
