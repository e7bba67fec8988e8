package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.service.transaction.legacy.ParticipantCalls;
import io.ringkv.node.core.service.transaction.participant.Participant;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.service.transaction.wire.LockRequest;
import io.ringkv.node.core.service.transaction.wire.LockResult;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.node.core.service.transaction.wire.TransactionFields;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The manager's requests to the primaries of a batch's slots. A node that is late makes the batch go on without it. That
 * never decides anything, so its timeout may be short; it doubles each time, so that a slow node still gets its turn.
 * It also grows with the time that a repetition of the batch would take.
 */
public final class Participants implements ParticipantCalls {
    private static final long TIMEOUT_NANOS_MIN = 500_000_000L;
    private static final long TIMEOUT_NANOS_MAX = 16_000_000_000L;

    /** A node whose timeout has grown this long has a fault, such as replicas with full disks, and is not merely slow. */
    private static final long FAULTY_TIMEOUT_NANOS = 8_000_000_000L;

    private static final Reply UNREACHABLE =
            Reply.error(ErrorCode.UNAVAILABLE, "the node cannot be reached");

    private static final class Link {
        long timeoutNanos = TIMEOUT_NANOS_MIN;

        /** The requests that have timed out and still have no reply. */
        int overdue;

        boolean isLate() {
            return overdue > 0 && timeoutNanos < FAULTY_TIMEOUT_NANOS;
        }
    }

    private static final class Awaited {
        final Link link;
        final long sentAt;
        final boolean isLock;
        final Consumer<byte @Nullable []> onResult;

        @Nullable
        Reply reply;

        boolean isOverdue;

        Awaited(Link link, long sentAt, boolean isLock, Consumer<byte @Nullable []> onResult) {
            this.isLock = isLock;
            this.link = link;
            this.sentAt = sentAt;
            this.onResult = onResult;
        }

        void received(Reply result) {
            reply = result;
            link.overdue -= isOverdue ? 1 : 0;
        }
    }

    private final NodeConfig config;
    private final DurableView views;
    private final Peers peers;
    private final Participant local;
    private final Map<String, Link> links = new TreeMap<>();
    private final List<Awaited> awaited = new ArrayList<>();
    private final Set<Transaction> waitingForSlots = new LinkedHashSet<>();
    private long batchStartedAt;

    public Participants(NodeConfig config, DurableView views, Peers peers, Participant local) {
        this.config = config;
        this.views = views;
        this.peers = peers;
        this.local = local;
    }

    @Override
    public void startBatch(long now) {
        batchStartedAt = now;
    }

    String self() {
        return config.id();
    }

    boolean isLocal(int slot) {
        Assignment assignment = views.view().assignment(slot);
        return assignment != null && assignment.primary().equals(self());
    }

    /** Returns null if the slot's primary cannot be reached, or has not replied to an earlier batch yet. */
    @Override
    public @Nullable String primaryOf(int slot) {
        Assignment assignment = views.view().assignment(slot);
        if (assignment == null) {
            return null;
        }
        String node = assignment.primary();
        return isReachable(node) && linkTo(node).overdue == 0 ? node : null;
    }

    /** Whether the slot's primary is slow, and has not failed: it owes a reply, but its connection is alive. */
    boolean isLate(int slot) {
        Assignment assignment = views.view().assignment(slot);
        return assignment != null
                && isReachable(assignment.primary())
                && linkTo(assignment.primary()).isLate();
    }

    private boolean isReachable(String node) {
        Peer peer = peers.get(node);
        return node.equals(config.id()) || peer != null && peer.ready();
    }

    private Link linkTo(String node) {
        return links.computeIfAbsent(node, any -> new Link());
    }

    /** @param onResult receives the block of the reply within {@link #collect}; null after an error or a timeout */
    @Override
    public void call(long now, String node, Request request, Consumer<byte @Nullable []> onResult) {
        Awaited call = new Awaited(linkTo(node), now, Step.of(request) == Step.LOCK, onResult);
        awaited.add(call);
        send(now, node, request, call::received);
    }

    /** @param onResult runs at once for this node, and otherwise within {@link #collect} */
    void lock(
            long now,
            String node,
            Version batch,
            List<LockRequest> requests,
            long bytesMax,
            Consumer<LockResult> onResult) {
        if (node.equals(self())) {
            onResult.accept(local.lock(now, batch, requests, bytesMax));
        } else {
            call(
                    now,
                    node,
                    Step.LOCK
                            .request(batch, LockRequest.encode(requests))
                            .option(Option.COUNT, bytesMax)
                            .build(),
                    block -> onResult.accept(
                            block == null ? LockResult.NONE : LockResult.decode(block)));
        }
    }

    /** Has the busy slots of these transactions reserved, until they have their replies. */
    void queueForBusySlots(List<Transaction> transactions) {
        for (Transaction each : transactions) {
            if (!each.busySlots.isEmpty()) {
                waitingForSlots.add(each);
            }
        }
    }

    /** Ignores the results of the calls in flight. */
    @Override
    public void dropCalls() {
        awaited.clear();
    }

    /** Ends a batch, and ignores the results of its calls. The loss of an outcome does no harm. */
    @Override
    public void sendOutcome(long now, Version batch, BatchOutcome outcome, Set<String> nodes) {
        dropCalls();
        waitingForSlots.removeIf(each -> each.reply != null);
        Set<Integer> reserved = new LinkedHashSet<>();
        waitingForSlots.forEach(each -> reserved.addAll(each.busySlots));
        for (String node : nodes) {
            if (!node.equals(self())) {
                Request.Builder request = (outcome.commits() ? Step.COMMIT : Step.ABORT)
                        .request(batch, TransactionFields.encodeSlots(reserved));
                if (outcome.lastCommitted() > 0) {
                    request.option(Option.COUNT, outcome.lastCommitted());
                }
                send(now, node, request.build(), reply -> {});
            }
        }
        local.end(now, batch, outcome, reserved);
    }

    private void send(long now, String node, Request request, Consumer<Reply> onReply) {
        Peer peer = peers.get(node);
        if (node.equals(config.id())) {
            local.request(now, request, onReply);
        } else if (peer != null && peer.ready()) {
            peer.sendRequest(request, new ReplyOrLoss(onReply, UNREACHABLE));
        } else {
            onReply.accept(UNREACHABLE);
        }
    }

    /** Whether {@link #collect} has something to pass on. */
    @Override
    public boolean hasReplies() {
        return !isIdle() && awaited.stream().anyMatch(call -> call.reply != null);
    }

    /** Passes on the results that have arrived or timed out. Returns whether all calls have their result. */
    @Override
    public boolean collect(long now) {
        awaited.removeIf(call -> {
            Link link = call.link;
            if (call.reply != null) {
                // Locks are quick even on a slow disk, so their replies must not shorten the time
                // for the intents.
                long shortest = call.isLock ? link.timeoutNanos : link.timeoutNanos / 2;
                link.timeoutNanos = bounded(Math.max(shortest, 2 * (now - call.sentAt)));
                call.onResult.accept(call.reply.block());
            } else if (now - call.sentAt
                    > Math.max(link.timeoutNanos, bounded(call.sentAt - batchStartedAt))) {
                link.timeoutNanos = bounded(2 * link.timeoutNanos);
                link.overdue++;
                call.isOverdue = true;
                call.onResult.accept(null);
            }
            return call.reply != null || call.isOverdue;
        });
        return awaited.isEmpty();
    }

    private static long bounded(long timeoutNanos) {
        return Math.max(TIMEOUT_NANOS_MIN, Math.min(TIMEOUT_NANOS_MAX, timeoutNanos));
    }

    /** Whether no call waits for its result. */
    boolean isIdle() {
        return awaited.isEmpty();
    }
}
