package io.ringkv.node.core.request.pending;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.request.forward.FrameSender;
import io.ringkv.node.core.request.retry.CacheUpdate;
import io.ringkv.node.core.request.retry.Released;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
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
    private final FrameSender frames;
    private final ReplyCache localCache;
    private final List<RetryState> unreleased = new ArrayList<>();
    private Released released;
    private long lastNumber;
    private long replyBytes;
    private long releasedAt;

    public RequestNumbers(
            RandomGenerator random, Peers peers, FrameSender frames, ReplyCache localCache) {
        this.frames = frames;
        this.session = random.nextLong();
        this.peers = peers;
        this.localCache = localCache;
        this.released = Released.allThrough(session, 0);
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

    /** A release has a bit for each request since the oldest open one, so it is less frequent while that is far back. */
    public void endTurn(long now) {
        boolean isDue = lastNumber - released.through()
                        >= RELEASE_REQUESTS + released.open().length() / Byte.SIZE
                || replyBytes >= RELEASE_BYTES
                || now - releasedAt >= RELEASE_NANOS;
        if (!isDue) {
            return;
        }
        releasedAt = now;
        replyBytes = 0;
        if (unreleased.removeIf(RetryState::tryRelease) || lastNumber > released.through()) {
            BitSet open = new BitSet();
            unreleased.forEach(state -> open.set(Math.toIntExact(lastNumber - state.number())));
            released = new Released(session, lastNumber, open);
            localCache.release(released);
            // The consistency group would return a request whose predecessor has been released.
            frames.flush();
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
