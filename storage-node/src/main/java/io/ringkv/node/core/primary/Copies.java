package io.ringkv.node.core.primary;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.copy.MoveThrottle;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The slot transfers that wait to be sent, queued by peer. Each peer's acknowledgements provide flow control. Transfers
 * to voters come first; {@link MoveThrottle} throttles those to learners.
 */
final class Copies {
    private static final class Queue {
        final Deque<SlotCopy> ofVoters = new ArrayDeque<>();
        final Deque<SlotCopy> ofLearners = new ArrayDeque<>();
    }

    /** Even a small chunk causes work, and the receiver also serves clients. */
    private static final int PIECES_IN_FLIGHT = 4;

    /** The budget of one event loop turn: other requests wait while keys are read. */
    private static final int KEYS_IN_A_TURN = 4_000;

    private final NodeBounds bounds;
    private final MoveThrottle pace;
    private final Map<Peer, Queue> queues = new LinkedHashMap<>();
    private int keysLeft = KEYS_IN_A_TURN;
    private long finished;
    private long bytes;

    Copies(NodeBounds bounds, MoveThrottle pace) {
        this.bounds = bounds;
        this.pace = pace;
    }

    /** Returns the number of completely sent transfers. */
    long finished() {
        return finished;
    }

    /** Returns the bytes of all sent chunks, including those of incomplete transfers. */
    long bytes() {
        return bytes;
    }

    void add(SlotCopy copy) {
        Follower follower = copy.follower();
        Queue queue = queues.computeIfAbsent(follower.peer(), peer -> new Queue());
        (follower.isVoter() ? queue.ofVoters : queue.ofLearners).add(copy);
    }

    /** Whether a chunk is partly read. */
    boolean unfinished() {
        return keysLeft == 0;
    }

    /** Sends as much as the limits of the peers and of this turn allow. */
    void endTurn(long now) {
        keysLeft = KEYS_IN_A_TURN;
        queues.forEach((peer, queue) -> {
            boolean more = send(now, peer, queue.ofVoters, false);
            if (!more) {
                send(now, peer, queue.ofLearners, true);
            }
        });
    }

    private boolean isFull(Peer peer) {
        return peer.transferChunks() >= PIECES_IN_FLIGHT
                || peer.transferBytes() >= bounds.transferInFlightBytes();
    }

    /** Reads within this turn's budget. Returns whether the transfer's next chunk is ready to send. */
    private boolean isRead(SlotCopy copy) {
        keysLeft -= copy.read(keysLeft);
        return copy.isRead();
    }

    /** Sends the transfers of one queue. Returns true if some are left that have to wait. */
    private boolean send(long now, Peer peer, Deque<SlotCopy> waiting, boolean paced) {
        while (!waiting.isEmpty()) {
            SlotCopy copy = waiting.element();
            if (copy.isOver()) {
                copy.end();
                waiting.remove();
            } else if (isFull(peer) || paced && !pace.allows(now) || !isRead(copy)) {
                return true;
            } else {
                int sent = copy.sendNext();
                bytes += sent;
                if (paced) {
                    pace.sent(sent, copy.isSent());
                }
                if (copy.isSent()) {
                    waiting.remove();
                    finished++;
                }
            }
        }
        return false;
    }
}
