package io.ringkv.node.core.service.transaction;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.RetryQueue;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.execution.serving.SlotRequests;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.forward.FrameSender;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.OwnRequestIds;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.request.pending.RetryState;
import io.ringkv.node.core.service.transaction.manager.Transaction;
import io.ringkv.node.core.service.transaction.manager.TransactionManager;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Deduplication;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.Timeout;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sends this node's cross-slot transactions to the manager, in order, and relays the replies. After a failover or a
 * broken connection it repeats all of them under their request ids (rule X9), so that clients see only a delay.
 */
final class TransactionSender implements Peers.Listener {

    private static final Reply UNREACHABLE = Reply.error(
            ErrorCode.UNAVAILABLE,
            "the transaction manager cannot be reached; nothing was applied. See the nodes with: kv status");

    private static final class Pending extends RetryQueue.Entry<Pending> {
        final Operation operation;
        final DataRequest request;
        final RetryState retry;

        /** The slot whose later requests wait for this one, if it started there. */
        final @Nullable PrimaryRole origin;

        /** The number of the last attempt; the replies to earlier ones are ignored. */
        int attempt;

        boolean isAbandoned;

        /** Whether a repetition gets the stored reply even if the transaction has written nothing. */
        boolean storesId;

        Pending(
                Operation operation,
                DataRequest request,
                RetryState retry,
                @Nullable PrimaryRole origin) {
            this.operation = operation;
            this.request = request;
            this.retry = retry;
            this.origin = origin;
            this.storesId = request.action().writes() && !request.hasIdOfNode();
        }

        DataRequest nextAttempt() {
            Deduplication id = request.origin().deduplication();
            return id != null && id.isOfNode() && storesId
                    ? request.with(id.ofNode(true))
                    : request;
        }

        void markUncertain() {
            storesId = request.action().writes();
            if (storesId) {
                retry.markUncertain();
            }
        }

        /** Returns the client's reply. */
        Reply finishWith(Reply last) {
            if (last.isError(ErrorCode.DISK_FULL) && request.hasIdOfNode()) {
                // This refusal of a retry is stored under the id, so it holds for all attempts.
                retry.finish();
                return last;
            }
            return retry.finishWith(last.isError() ? last : forClient(request, last));
        }
    }

    /** The transactions of one connection, in order. */
    private static final class Pipeline {
        final RetryQueue<Pending> queue = new RetryQueue<>();

        /** Those that were sent, and whose repetition may run again. */
        final Set<Pending> unstored = new LinkedHashSet<>();
    }

    private final NodeConfig config;
    private final DurableView views;
    private final Peers peers;
    private final FrameSender frames;
    private final SlotRequests slotRequests;
    private final RequestIds requestIds;
    private final OwnRequestIds ownIds;
    private final OperationReplies replies;
    private final FullReplication fullReplication;
    private final TransactionManager localManager;
    private final Map<Long, Pipeline> pipelines = new LinkedHashMap<>();

    /** The pipelines that may be able to send more. */
    private final Set<Pipeline> ready = new LinkedHashSet<>();

    /** The manager that the transactions in flight were sent to, and its term. */
    private String manager = "";

    private long term;
    private boolean hasReleasedSlots;

    private long lastTickAt;

    /** When the manager last completed a transaction of this node, or was last known to have some that it has since lost. */
    private long progressAt = Long.MIN_VALUE;

    TransactionSender(
            NodeConfig config,
            ClusterLinks cluster,
            RequestPath requests,
            OperationReplies replies,
            FullReplication fullReplication,
            TransactionManager localManager) {
        this.frames = cluster.frames();
        this.peers = cluster.peers();
        this.views = cluster.views();
        this.config = config;
        this.slotRequests = requests.slots;
        this.requestIds = requests.writes.requestIds;
        this.ownIds = requests.ownIds;
        this.replies = replies;
        this.fullReplication = fullReplication;
        this.localManager = localManager;
    }

    /** @param origin the slot in which the operation has started and found that it needs others; otherwise null */
    void add(Operation operation, @Nullable PrimaryRole origin) {
        DataRequest request = operation.request();
        Reply refusal = requestIds.refusal(request, 0);
        if (refusal == null && fullReplication.isNeededFor(operation)) {
            refusal = fullReplication.refusal(request);
        }
        if (refusal != null) {
            replies.complete(operation, refusal);
            return;
        }
        DataRequest sent = request.isCrossSlot() ? request : request.with(Route.Scope.CROSS_SLOT);
        RetryState retry = RetryState.withoutId();
        if (request.action().writes()
                && request.id() == null
                && config.rules().isEnabled(Rule.X9)) {
            retry = ownIds.next(operation.arrivedAt(), operation.slot());
            sent = sent.with(retry.deduplication().ofNode(false));
        }
        if (origin != null) {
            origin.awaitTransaction(true);
        }
        Pending transaction = new Pending(operation, sent, retry, origin);
        Pipeline pipeline =
                pipelines.computeIfAbsent(operation.connection(), any -> new Pipeline());
        pipeline.queue.add(transaction);
        ready.add(pipeline);
    }

    boolean hasPendingWork() {
        return hasReleasedSlots
                || fullReplication.hasPendingWork()
                || !ready.isEmpty() && canSend();
    }

    private boolean canSend() {
        Peer peer = peers.get(manager);
        return views.accepting() && (manager.equals(config.id()) || peer != null && peer.ready());
    }

    /** Sends the new transactions, or all of them if the manager has changed. */
    void send(long now) {
        fullReplication.startWait();
        if (hasReleasedSlots) {
            hasReleasedSlots = false;
            slotRequests.retryWaiting(now);
        }
        if (pipelines.isEmpty() || !views.accepting()) {
            return;
        }
        Assignment log = views.view().assignment(Slots.TRANSACTION_LOG);
        if (log != null && log.term() != term) {
            restart();
            manager = log.primary();
            term = log.term();
        }
        while (!ready.isEmpty() && canSend()) {
            Pipeline next = ready.iterator().next();
            ready.remove(next);
            sendInOrder(now, next);
        }
    }

    /**
     * A transaction without a stored reply runs again when it is repeated, so no later write of its connection may
     * commit before it has its reply. The writes of a pipeline therefore store their replies, and wait for its reads.
     */
    private void sendInOrder(long now, Pipeline pipeline) {
        for (Pending next = pipeline.queue.nextUnsent();
                next != null;
                next = pipeline.queue.nextUnsent()) {
            boolean writes = next.request.action().writes();
            if (next.isAbandoned) {
                finish(next, UNREACHABLE);
                continue;
            }
            if (writes && !pipeline.unstored.isEmpty()) {
                return;
            }
            pipeline.queue.markSent(next);
            next.storesId |= writes && pipeline.queue.size() > 1;
            if (!next.storesId) {
                pipeline.unstored.add(next);
            }
            send(now, next);
        }
    }

    /** The manager would have timed out a transaction that it had, unless that was running or waiting for its turn. */
    private void restartTimeouts() {
        Peer peer = manager.equals(config.id()) ? null : peers.get(manager);
        progressAt = Math.max(progressAt, peer == null ? lastTickAt : peer.lastReceivedAt());
    }

    private void restart() {
        for (Pipeline pipeline : pipelines.values()) {
            for (Pending each : pipeline.queue.toList()) {
                each.attempt++;
                if (each.isInFlight()) {
                    restartTimeouts();
                    pipeline.queue.markFailed(each);
                    each.markUncertain();
                }
            }
            pipeline.unstored.clear();
            pipeline.queue.retryFailed();
            ready.add(pipeline);
        }
    }

    private void send(long now, Pending transaction) {
        DataRequest request = transaction.nextAttempt();
        Forwarded header = new Forwarded(
                views.epoch(),
                deadlineOf(transaction) - now,
                queueNanos(now, transaction),
                transaction.operation.connection(),
                null,
                false);
        int attempt = transaction.attempt;
        Consumer<Reply> onResult = reply -> {
            if (transaction.attempt == attempt) {
                received(transaction, reply);
            }
        };
        Consumer<Reply> onReply = reply -> {
            if (reply.isOk() && fullReplication.isNeededFor(transaction.operation)) {
                fullReplication.add(reply, deadlineOf(transaction), onResult);
            } else {
                onResult.accept(reply);
            }
        };

        if (manager.equals(config.id())) {
            localManager.add(new Transaction(
                    OperationReplies.LOCAL,
                    transaction.operation.with(request),
                    header,
                    now,
                    deadlineOf(transaction),
                    onReply));
        } else {
            frames.send(
                    peers.of(manager),
                    request,
                    header,
                    new ReplyOrLoss(onReply, TransactionManager.TERM_ENDED));
        }
    }

    private static long queueNanos(long now, Pending transaction) {
        Operation operation = transaction.operation;
        return Math.max(0, operation.arrivedAt() + operation.queueNanos() - now);
    }

    private static boolean mayQueue(Pending transaction) {
        return !transaction.request.route().timeout().isExplicit()
                && !transaction.operation.isForwarded();
    }

    /** A transaction that has waited for its turn still has its whole timeout for a failover. */
    private long deadlineOf(Pending transaction) {
        Operation operation = transaction.operation;
        long extended = Math.min(
                progressAt + config.timing().requestTimeoutNanos(),
                operation.arrivedAt() + Timeout.NANOS_MAX);
        return mayQueue(transaction)
                ? Math.max(operation.deadline(), extended)
                : operation.deadline();
    }

    /** A transaction that has no result waits for the next manager or connection, as all later ones will. */
    private void received(Pending transaction, Reply reply) {
        progressAt = reply.isError() ? progressAt : Math.max(progressAt, lastTickAt);

        if (reply.errorClass() == ErrorClass.UNKNOWN) {
            transaction.markUncertain();
        }
        if (reply.isError(ErrorCode.NOT_PRIMARY) || reply.isError(ErrorCode.TERM_ENDED)) {
            pipelineOf(transaction).queue.markFailed(transaction);
            restartTimeouts();
        } else {
            finish(transaction, reply);
        }
    }

    private Pipeline pipelineOf(Pending transaction) {
        return Objects.requireNonNull(pipelines.get(transaction.operation.connection()));
    }

    private void finish(Pending transaction, Reply reply) {
        Pipeline pipeline = pipelineOf(transaction);
        pipeline.queue.remove(transaction);
        pipeline.unstored.remove(transaction);
        if (pipeline.queue.isEmpty()) {
            pipelines.remove(transaction.operation.connection());
            ready.remove(pipeline);
        } else if (pipeline.queue.nextUnsent() != null) {
            ready.add(pipeline);
        }
        transaction.attempt++;
        if (transaction.origin != null) {
            transaction.origin.awaitTransaction(false);
        }
        // A request that has returned from its primary holds up its slot on this node instead.
        hasReleasedSlots |= transaction.origin != null || transaction.operation.retry() != null;
        replies.complete(transaction.operation, transaction.finishWith(reply));
    }

    /** A client that has sent {@code DELETE_ALL} gets none of the fields of a transaction. */
    private static Reply forClient(DataRequest request, Reply reply) {
        return request.isFlush()
                ? Reply.ok().with("deleted", reply.longField("deleted", 0))
                : reply.with(OperationReplies.CROSS_SLOT_FIELD, 1);
    }

    /** The manager times out those in flight, and the rest of their pipelines waits for that. */
    void tick(long now) {
        lastTickAt = now;
        fullReplication.tick(now);
        for (Pipeline pipeline : List.copyOf(pipelines.values())) {
            boolean isRunning = pipeline.queue.hasInFlight();
            failUnlessInFlight(pipeline.queue.toList().stream()
                    .filter(each -> deadlineOf(each) <= now && !(isRunning && mayQueue(each))));
        }
    }

    /** Drops the waiting transactions of a client that has given up, and may retry them elsewhere. */
    void abandon(long connection) {
        Pipeline pipeline = pipelines.get(connection);
        if (pipeline != null) {
            pipeline.queue.toList().forEach(each -> each.isAbandoned = true);
            failUnlessInFlight(pipeline.queue.toList().stream());
        }
    }

    private void failUnlessInFlight(Stream<Pending> transactions) {
        transactions
                .filter(each -> !each.isInFlight())
                .toList()
                .forEach(each -> finish(each, UNREACHABLE));
    }

    @Override
    public void opened(long now, Peer peer) {
        // The transactions that wait for this peer are sent at the end of the turn.
    }

    @Override
    public void lost(long now, Peer peer) {
        if (peer.id().equals(manager)) {
            restart();
        }
    }
}
