package io.ringkv.node.core.request;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.retry.CacheUpdate;
import io.ringkv.node.core.retry.Released;
import io.ringkv.node.core.retry.ReplyCache;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Numbers the requests of this node's clients, and tells all nodes which of their cached replies are no longer needed. */
public final class RequestNumbers implements Peers.Listener {

    // Replies are released after this many requests, bytes of replies, or time.
    private static final int RELEASE_REQUESTS = 2_048;
    private static final long RELEASE_BYTES = 1 << 20;
    private static final long RELEASE_NANOS = 500_000_000L;

    private final long session;
    private final Peers peers;
    private final ReplyCache localCache;
    private final List<RetryState> unreleased = new ArrayList<>();
    private Released released;
    private long lastNumber;
    private long replyBytes;
    private long releasedAt;

    public RequestNumbers(RandomGenerator random, Peers peers, ReplyCache localCache) {
        this.session = random.nextLong();
        this.peers = peers;
        this.localCache = localCache;
        this.released = new Released(session, 0, new long[0]);
    }

    public long session() {
        return session;
    }

    /** @param predecessor the client's previous request for the same slot, if any of those is in flight */
    public RetryState next(@Nullable RetryState predecessor) {
        RetryState state = new RetryState(++lastNumber, null, predecessor);
        unreleased.add(state);
        return state;
    }

    public void countReply(Reply reply) {
        replyBytes += reply.blockBytes();
    }

    /** A release lists the open requests, so it is less frequent while there are many. */
    public void endTurn(long now) {
        boolean isDue = lastNumber - released.through() >= RELEASE_REQUESTS + released.open().length
                || replyBytes >= RELEASE_BYTES
                || now - releasedAt >= RELEASE_NANOS;
        if (!isDue) {
            return;
        }
        releasedAt = now;
        replyBytes = 0;
        if (unreleased.removeIf(RetryState::tryRelease) || lastNumber > released.through()) {
            released = new Released(
                    session,
                    lastNumber,
                    unreleased.stream().mapToLong(RetryState::number).toArray());
            localCache.release(released);
            Request update = update();
            peers.all().stream().filter(Peer::ready).forEach(peer -> peer.sendOneWay(update));
        }
    }

    private Request update() {
        return new CacheUpdate(List.of(released), List.of()).toRequest();
    }

    @Override
    public void opened(long now, Peer peer) {
        if (released.through() > 0) {
            peer.sendOneWay(update());
        }
    }

    @Override
    public void lost(long now, Peer peer) {
        // The peer gets the newest release when it reconnects.
    }
}
