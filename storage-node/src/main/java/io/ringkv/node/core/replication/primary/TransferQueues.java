package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.storage.transfer.MoveThrottle;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The slot transfers that wait to be sent, queued by peer. Each peer's acknowledgements provide flow control. Transfers
 * to voters come first; {@link MoveThrottle} throttles those to learners.
 */
final class TransferQueues {
    private static final class Queue {
        final Deque<SlotTransfer> toVoters = new ArrayDeque<>();
        final Deque<SlotTransfer> toLearners = new ArrayDeque<>();
    }

    /** Even a small chunk causes work, and the receiver also serves clients. */
    private static final int CHUNKS_IN_FLIGHT = 4;

    /** After a failover, thousands of slots may each wait for a few keys to reach a voter. */
    private static final int SMALL_CHUNKS_IN_FLIGHT = 128;

    /** The budget of one event loop turn: other requests wait while keys are read. */
    private static final int KEYS_PER_TURN = 1_000;

    private final NodeBounds bounds;
    private final MoveThrottle throttle;
    private final InstallingFollowers installing;
    private final Map<Peer, Queue> queues = new LinkedHashMap<>();
    private int keysLeft = KEYS_PER_TURN;
    private long finished;
    private long bytes;

    TransferQueues(NodeBounds bounds, MoveThrottle throttle, InstallingFollowers installing) {
        this.installing = installing;
        this.bounds = bounds;
        this.throttle = throttle;
    }

    /** Returns the number of completely sent transfers. */
    long finished() {
        return finished;
    }

    /** Returns the bytes of all sent chunks, including those of incomplete transfers. */
    long bytes() {
        return bytes;
    }

    void add(SlotTransfer transfer) {
        Follower follower = transfer.follower();
        Queue queue = queues.computeIfAbsent(follower.peer(), peer -> new Queue());
        (follower.isVoter() ? queue.toVoters : queue.toLearners).add(transfer);
    }

    /** Whether a chunk is partly read. */
    boolean hasPendingWork() {
        return keysLeft <= 0;
    }

    /** Sends as much as the limits of the peers and of this turn allow. */
    void endTurn(long now) {
        keysLeft = KEYS_PER_TURN;
        queues.forEach((peer, queue) -> {
            boolean more = send(now, peer, queue.toVoters, false);
            if (!more) {
                send(now, peer, queue.toLearners, true);
            }
        });
    }

    private boolean isFull(Peer peer, SlotTransfer next) {
        boolean isUrgentAndSmall = !next.follower().role().active()
                && next.follower().isVoter()
                && peer.transferBytes() < bounds.transferChunkBytes();
        return peer.transferChunks()
                        >= (isUrgentAndSmall ? SMALL_CHUNKS_IN_FLIGHT : CHUNKS_IN_FLIGHT)
                || peer.transferBytes() >= bounds.transferInFlightBytes();
    }

    /** Reads within this turn's budget. Returns whether the transfer's next chunk is ready to send. */
    private boolean readNextChunk(SlotTransfer transfer) {
        keysLeft -= transfer.read(keysLeft);
        return transfer.isChunkReady();
    }

    /** Sends the transfers of one queue. Returns true if some are left that have to wait. */
    private boolean send(long now, Peer peer, Deque<SlotTransfer> waiting, boolean throttled) {
        while (!waiting.isEmpty()) {
            SlotTransfer transfer = waiting.element();
            if (transfer.isObsolete()) {
                transfer.close();
                waiting.remove();
            } else if (isFull(peer, transfer)
                    || throttled && !throttle.allows(now)
                    || !readNextChunk(transfer)) {
                return true;
            } else {
                int sent = transfer.sendNext();
                bytes += sent;
                if (throttled) {
                    throttle.sent(sent, transfer.isSent());
                }
                if (transfer.isSent()) {
                    waiting.remove();
                    transfer.close();
                    finished++;
                    installing.addIfInstalling(transfer.follower());
                }
            }
        }
        return false;
    }
}
