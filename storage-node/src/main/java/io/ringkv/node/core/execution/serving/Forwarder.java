package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.request.forward.FrameSender;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestNumbers;
import io.ringkv.node.core.request.pending.RetryState;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Sends the requests of this node's clients to the primaries of their slots, and retries them until they have a reply or
 * time out. This node is a primary like any other, since it can lose that role and keep its clients.
 */
final class Forwarder {
    /** A live primary keeps a request for longer only if it is long, or waits behind long work. */
    private static final long SHORT_WAIT_NANOS = 1_000_000_000L;

    private final Rules rules;
    private final DurableView views;
    private final OperationReplies replies;
    private final FrameSender frames;
    private final RequestNumbers numbers;
    private final @Nullable Forwards[] bySlot = new Forwards[SlotSet.SLOTS];

    /** The slots whose requests have all returned, some of them to be retried. */
    private final Deque<Forwards> returned = new ArrayDeque<>();

    /** The requests that have become cross-slot transactions, by the slot whose later requests wait for them. */
    private final Map<Integer, RetryState> transactions = new LinkedHashMap<>();

    /** Unlike the array, this stays in the CPU cache. */
    private final BitSet slotsInFlight = new BitSet(SlotSet.SLOTS);

    private final Consumer<Forwards> onSlotReturned = this::allReturned;
    private long lastPosition;
    private long lastRetryAt;
    private long remoteCount;
    private boolean hasReleasedSlots;

    Forwarder(Rules rules, ClusterLinks cluster, OperationReplies replies, RequestNumbers numbers) {
        this.frames = cluster.frames();
        this.views = cluster.views();
        this.rules = rules;
        this.replies = replies;
        this.numbers = numbers;
    }

    /** Returns the number of requests that were sent to other nodes. */
    long remoteCount() {
        return remoteCount;
    }

    /** Whether a request must wait, because it could overtake an earlier one. The later ones of its slot then wait too. */
    boolean mustWait(Operation operation, Assignment assignment) {
        Forwards forwards = inFlightOf(operation.slot());
        if (forwards == null) {
            return awaitsTransaction(operation.slot());
        }
        forwards.isClosed |= forwards.term != assignment.term() || hasLeftSlot(operation);
        return forwards.isClosed;
    }

    /** Whether a request of this client may still be retried, and so take effect after one that is sent now. */
    boolean mayBeOvertaken(int slot, long connection) {
        Forwards forwards = inFlightOf(slot);
        return forwards == null
                ? awaitsTransaction(slot)
                : forwards.isClosed || forwards.hasRequestsOf(connection);
    }

    boolean awaitsTransaction(int slot) {
        return !transactions.isEmpty() && transactions.containsKey(slot);
    }

    /** Whether the request has returned from its primary, to run as a cross-slot transaction. */
    static boolean hasLeftSlot(Operation operation) {
        return operation.retry() != null && operation.request().isCrossSlot();
    }

    /** Makes the slot's requests wait for one that {@link #hasLeftSlot}. */
    void awaitTransaction(Operation operation) {
        transactions.put(operation.slot(), Objects.requireNonNull(operation.retry()));
    }

    void send(long now, Operation operation, Assignment assignment, Peer primary) {

        send(now, operation, assignment, primary, forwardsOf(operation, assignment.term()));
    }

    void send(
            long now, Operation operation, Assignment assignment, Peer primary, Forwards forwards) {
        remoteCount++;
        replies.traces().forwarded(operation, primary.id());
        Sent sent = begin(now, operation, assignment.term(), primary, forwards);
        frames.send(primary, operation.request(), sent.header(), sent);
    }

    /** Sends a part of a split command, and does not retry it. */
    void sendOnce(DataRequest part, Forwarded header, Peer primary, Peer.ReplyHandler handler) {
        remoteCount++;
        frames.send(primary, part, header, handler);
    }

    /**
     * Takes over an attempt that is in flight, as the only one of its client for its slot. Returns the handler for its reply.
     *
     * @param primary null for this node
     */
    Peer.ReplyHandler adopt(Operation operation, long term, @Nullable Peer primary) {
        Forwards forwards = forwardsOf(operation, term);
        // The requests of other clients have not waited for this one.
        forwards.isClosed |= forwards.term != term || awaitsTransaction(operation.slot());
        if (forwards.isClosed && !forwards.hasInFlight()) {
            returned.remove(forwards);
        }
        return begin(operation.arrivedAt(), operation, term, primary, forwards);
    }

    /** Returns the operation that this node must execute as the primary. */
    Operation sendLocally(long now, Operation operation, Assignment assignment) {
        boolean canFailOver = assignment.voters().size() > 1 && reliesOnThisNode(operation);
        if (operation.retry() == null && !canFailOver && !followsOthers(operation)) {
            return operation;
        }
        return sendLocally(now, operation, assignment, forwardsOf(operation, assignment.term()));
    }

    Operation sendLocally(long now, Operation operation, Assignment assignment, Forwards forwards) {
        Sent sent = begin(now, operation, assignment.term(), null, forwards);
        return operation.sentBy(sent, sent.header());
    }

    /** Clients that know the placement retry by themselves, and so do the attempts of blocked clients. */
    private boolean reliesOnThisNode(Operation operation) {
        return operation.connection() != OperationReplies.LOCAL
                && !operation.request().route().knowsPlacement();
    }

    /** The consistency group finds the order of a pipeline in the reply cache, so all of its requests use that. */
    private boolean usesReplyCache(Operation operation) {
        DataRequest request = operation.request();
        return request.isOrdered()
                || reliesOnThisNode(operation)
                        && operation.level() == Level.QUORUM
                        && request.id() == null
                        && !request.readsChunk();
    }

    private boolean followsOthers(Operation operation) {
        Forwards forwards = inFlightOf(operation.slot());
        return forwards != null && forwards.hasRequestsOf(operation.connection());
    }

    /** Whether waiting requests can be sent now, instead of at the next tick or view. */
    boolean hasReleasedSlots() {
        return hasReleasedSlots;
    }

    /** Passes on the requests to retry, for each slot in their original order. */
    void takeRetries(long now, Consumer<Deque<Operation>> requeue) {
        lastRetryAt = now;
        hasReleasedSlots = false;
        transactions.values().removeIf(RetryState::isFinished);
        while (!returned.isEmpty()) {
            Forwards forwards = returned.remove();
            forget(forwards);
            requeue.accept(takeRetries(forwards));
        }
    }

    Deque<Operation> takeRetries(Forwards forwards) {
        failTooLate(forwards);
        return forwards.takeRetries();
    }

    private void allReturned(Forwards forwards) {
        if (forwards.hasRetries()) {
            failTooLate(forwards);
            returned.add(forwards);
            // In the same term, an immediate retry would only be refused again.
            Assignment current = views.view().assignment(forwards.slot);
            hasReleasedSlots |=
                    forwards.hasTransaction() || current != null && current.term() != forwards.term;
        } else {
            forget(forwards);
            hasReleasedSlots |= forwards.isClosed;
        }
    }

    private void failTooLate(Forwards forwards) {
        forwards.removeTooLate()
                .forEach(each ->
                        replies.complete(each, ReplyCache.OVERTAKEN.with("slot", each.slot())));
    }

    /** Stops retrying the requests of a client that has given up, and may have sent them again elsewhere. */
    void abandon(long connection) {
        for (int slot = slotsInFlight.nextSetBit(0);
                slot >= 0;
                slot = slotsInFlight.nextSetBit(slot + 1)) {
            Objects.requireNonNull(bySlot[slot]).abandon(connection);
        }
    }

    private @Nullable Forwards inFlightOf(int slot) {
        return slotsInFlight.get(slot) ? bySlot[slot] : null;
    }

    private void forget(Forwards forwards) {
        bySlot[forwards.slot] = null;
        slotsInFlight.clear(forwards.slot);
    }

    private Forwards forwardsOf(Operation operation, long term) {
        Forwards forwards = inFlightOf(operation.slot());
        if (forwards == null) {
            forwards = new Forwards(operation.slot(), term, operation.connection(), onSlotReturned);
            bySlot[operation.slot()] = forwards;
            slotsInFlight.set(operation.slot());
        }
        return forwards;
    }

    /** @param primary null for this node */
    private Sent begin(
            long now, Operation operation, long term, @Nullable Peer primary, Forwards forwards) {
        Forwards.Pipeline pipeline = forwards.openPipeline(operation.connection());
        RetryState state = operation.retry();
        if (state == null) {
            state = usesReplyCache(operation)
                    ? numbers.next(pipeline.newestNumbered)
                    : RetryState.withoutId();
        }
        Sent sent = new Sent(now, operation, state, forwards, pipeline, term, primary);
        if (state.number() != 0) {
            if (pipeline.newestInFlight instanceof Sent previous) {
                previous.successor = sent;
                sent.predecessor = previous.state.number();
            }
            pipeline.newestNumbered = state;
            pipeline.newestInFlight = sent;
        }
        forwards.add(sent);
        return sent;
    }

    /** One attempt in flight. */
    private final class Sent extends Forwards.Forward implements Peer.ReplyHandler {
        private final Forwards forwards;
        private final long sentAt;
        private final @Nullable Peer primary;

        /** The number of the client's previous request, until the reply to that has been accepted; otherwise 0. */
        private long predecessor;

        private @Nullable Sent successor;

        /** The reply that waits for that of the predecessor. */
        private @Nullable Reply earlyReply;

        private boolean isLost;

        Sent(
                long now,
                Operation operation,
                RetryState state,
                Forwards forwards,
                Forwards.Pipeline pipeline,
                long term,
                @Nullable Peer primary) {
            super(operation, state, pipeline, ++lastPosition, term);
            this.sentAt = now;
            this.forwards = forwards;
            this.primary = primary;
        }

        /** Call this before the client's next request begins. */
        Forwarded header() {
            Attempt attempt = state.number() == 0
                    ? null
                    : new Attempt(
                            numbers.session(),
                            state.number(),
                            operation.connection(),
                            term,
                            state.lookupTerm(),
                            pipeline.inFlight > 1);
            Forwarded header = operation.headerAt(sentAt, views, attempt);
            return predecessor != 0 && operation.request().isOrdered()
                    ? header.after(predecessor)
                    : header;
        }

        /** The replies of a pipeline are accepted in the order of its requests (rule R6). */
        @Override
        public void reply(Reply reply) {
            if (predecessor != 0) {
                earlyReply = reply;
                if (isFinalFailure(reply)) {
                    acceptError(reply);
                } else {
                    replies.hold(reply);
                }
                return;
            }
            Sent next = unlink();
            accept(reply);
            while (next != null && next.earlyReply != null) {
                Reply held = next.earlyReply;
                Sent current = next;
                next = current.unlink();
                if (!current.isFinalFailure(held)) {
                    replies.release(held);
                    current.accept(held);
                }
            }
        }

        /** Such a failure shows no data, and a client that takes replies out of order should get it within its timeout. */
        private boolean isFinalFailure(Reply reply) {
            return !isLost
                    && (reply.isError(ErrorCode.TIMEOUT)
                            || reply.isError(ErrorCode.UNAVAILABLE)
                            || reply.isError(ErrorCode.OVERLOADED));
        }

        /** Returns the successor. A link from an old object would keep the whole rest of the pipeline from being collected. */
        private @Nullable Sent unlink() {
            Sent next = successor;
            successor = null;
            if (next != null) {
                next.predecessor = 0;
            } else if (state.number() != 0) {
                pipeline.newestInFlight = null;
            }
            return next;
        }

        private void accept(Reply reply) {
            if (isLost || pipeline.hasRetries && wouldOvertakeRetry(reply)) {
                retryIfSafe(OperationReplies.CONNECTION_BROKE);
            } else if (reply.isError()) {
                acceptError(reply);
            } else {
                complete(reply);
            }
        }

        /** A reply with acknowledgements is logged, and then so are those before it (rule R3). Any other may show an older state than their retries. */
        private boolean wouldOvertakeRetry(Reply reply) {
            boolean showsState = reply.isError()
                    ? !operation.isWrite() && reply.errorClass() == ErrorClass.FATAL
                    : reply.field("acks") == null;
            return showsState && state.number() != 0 && rules.isEnabled(Rule.R6);
        }

        private void acceptError(Reply reply) {
            if (state.number() != 0
                    && (reply.isError(ErrorCode.DISK_FULL)
                            || reply.isError(ErrorCode.CROSS_SLOT))) {
                // These come from an execution, which the reply cache has allowed.
                state.markNotApplied();
            }
            if (reply.isError(ErrorCode.NOT_PRIMARY)) {
                retry(GroupExecutor.withNeededScope(operation, reply));
            } else if (reply.isError(ErrorCode.TERM_ENDED)) {
                retryIfSafe(reply);
            } else if (reply.isError(ErrorCode.CROSS_SLOT)
                    && state.number() != 0
                    && !operation.request().isRun()) {
                pipeline.leftSlotAt = position;
                retry(operation.with(operation.request().with(Route.Scope.CROSS_SLOT)));
            } else {
                // A read never ends UNKNOWN (rule Q2).
                boolean isUnknownRead = reply.errorClass() == ErrorClass.UNKNOWN
                        && state.number() != 0
                        && !operation.action().changes();
                complete(isUnknownRead ? ReplyCache.OVERTAKEN : reply);
            }
        }

        @Override
        public void lost() {
            isLost = true;
            reply(OperationReplies.CONNECTION_BROKE);
        }

        private void retryIfSafe(Reply otherwise) {
            // The primary executes nothing behind a request that has left its slot (rule R4).
            boolean isReturned = position > pipeline.leftSlotAt && state.number() != 0;
            if (isReturned || !operation.action().changes()) {
                retry(operation);
            } else if (state.isDeduplicated()) {
                pipeline.mayHaveExecuted(position, true, state.number() != 0);
                state.markUncertain();
                retry(operation);
            } else {
                complete(otherwise);
            }
        }

        /** A request that has waited for its turn still has its timeout for a failover. */
        private void retry(Operation next) {
            long waitedNanos = (primary == null ? lastRetryAt : primary.lastReceivedAt()) - sentAt;
            forwards.retryLater(
                    this, waitedNanos > SHORT_WAIT_NANOS ? next.extendedBy(waitedNanos) : next);
            leave();
        }

        private void complete(Reply reply) {
            pipeline.mayHaveExecuted(position, operation.action().changes(), state.number() != 0);
            numbers.countReply(reply);
            forwards.remove(this);
            leave();
            replies.complete(operation, state.finishWith(reply));
        }

        private void leave() {
            if (!forwards.hasInFlight()) {
                forwards.onReturned.accept(forwards);
            }
        }
    }
}
