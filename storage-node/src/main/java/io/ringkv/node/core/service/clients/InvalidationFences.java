package io.ringkv.node.core.service.clients;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Holds back the {@code PING} of a caching client until it has been sent the invalidations of all earlier writes. Each
 * peer gets a {@code TRACK} without keys, and its reply follows its invalidations. A connection has at most one such PING.
 */
final class InvalidationFences {
    private static final byte[] NO_KEYS = RespArray.encode(List.of());

    private final Peers peers;
    private final ClientCaches caches;

    // One round serves all clients that were waiting at its start.
    private List<Runnable> waiting = new ArrayList<>();
    private List<Runnable> inRound = List.of();
    private int missingReplies;

    /** A reply is written at once, but messages only after the turn. So these clients get theirs in the next one. */
    private List<Runnable> passed = List.of();

    InvalidationFences(Peers peers, ClientCaches caches) {
        this.peers = peers;
        this.caches = caches;
    }

    static boolean isFence(Request request) {
        return request.verb() == Verb.TRACK
                && request.optionCount() == 0
                && Arrays.equals(request.value(), NO_KEYS);
    }

    void add(Runnable reply) {
        waiting.add(reply);
    }

    boolean hasPendingWork() {
        return !passed.isEmpty()
                || missingReplies == 0 && !(waiting.isEmpty() && inRound.isEmpty());
    }

    void endTurn() {
        passed.forEach(Runnable::run);
        passed = List.of();
        // The loss of a peer invalidates all keys, which takes several turns.
        if (missingReplies > 0 || caches.hasPendingWork()) {
            return;
        }
        passed = inRound;
        inRound = List.of();
        if (!waiting.isEmpty()) {
            startRound();
        }
    }

    private void startRound() {
        inRound = waiting;
        waiting = new ArrayList<>();
        Request fence = Request.builder(Verb.TRACK).value(NO_KEYS).build();
        for (Peer peer : peers.all()) {
            if (peer.ready()) {
                missingReplies++;
                peer.sendRequest(fence, new ReplyOrLoss(any -> missingReplies--, Reply.ok()));
            }
        }
    }
}
