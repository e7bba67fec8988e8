package io.ringkv.node.core.execution.serving;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.write.Outcome;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RetryState;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.RunAction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Makes the ordered requests of each client of this node take effect in their order, in any placement. A connection has
 * requests in flight to one destination only: the consistency group, one slot, or the transaction manager (rule O2). A
 * request that the group returns goes to its slot or to the manager instead, where it can wait. The admission of requests
 * bounds the queues.
 *
 * <p>Each of databases 1-15 is a single slot, and so counts as a group of its own here.
 */
final class OrderedRequests {
    // The destinations besides the slots
    private static final int GROUP = Forwards.GROUP;
    private static final int MANAGER = -2;

    /** The manager, for a {@link PipelineBatch}. Nothing follows that, because its requests may return. */
    private static final int BATCH = -3;

    /** The first slot of a run that may have been executed. Nothing follows that either, because the run may be split afterwards (rule O8). */
    private static final int LOOKUP = -4;

    /** Each request may use a time slice, and other connections should not wait for a whole pipeline. */
    private static final int REQUESTS_PER_TURN = 64;

    /** A request that has hardly waited is tried even if its client has set a shorter timeout. */
    private static final long SHORT_WAIT_NANOS = 100_000_000L;

    /** Marks the id under which a connection's run is sent again. */
    private static final long STAND_IN = 1L << 62;

    /** The requests of one connection that have no reply yet. */
    private final class Pipeline {
        final long connection;

        /** Takes each reply with its sequence. */
        ObjLongConsumer<Reply> output;

        final Deque<Operation> waiting = new ArrayDeque<>(1);

        /** The number of requests that wait or are in flight. */
        int open;

        int newestSlot = -1;

        // Where those in flight have gone, and in which view
        int destination;
        long epoch;

        /** Those in flight to the group, unless this shard has its only replica. */
        @Nullable
        Forwards forwards;

        /** How many may be in flight to the group. It restarts at one, or a pipeline would be resent for each long request in it. */
        long window = Integer.MAX_VALUE;

        /** When a request last ended without a fault. The timeouts of those that wait start there. */
        long progressAt;

        boolean hasProgressed;
        boolean isAbandoned;

        /** Set once a batch has timed out. */
        boolean lacksManager;

        /** Set once a request of a client that has given up was dropped, because the later ones may depend on it. */
        boolean dropsRequests;

        Pipeline(long now, long connection) {
            this.connection = connection;
            this.progressAt = now;
            this.output = (reply, sequence) -> replies.send(connection, sequence, reply);
        }

        int inFlight() {
            return open - waiting.size();
        }

        Operation track(Operation operation) {
            long sequence = operation.sequence();
            return track(operation, reply -> output.accept(reply, sequence));
        }

        private Operation track(Operation operation, Consumer<Reply> receiver) {
            open++;
            newestSlot = operation.slot();
            return operation.replyingTo(reply -> complete(reply, receiver));
        }

        /** Returns the commands of a run that has had no effect, and is neither counted nor tracked, as requests of their own. */
        List<Operation> split(Operation run) {
            RunAction action = (RunAction) run.action();
            PartReplies all = new PartReplies(
                    run.commandCount(),
                    replies,
                    each -> output.accept(RunAction.replyOfParts(each), run.sequence()));
            List<Operation> parts = new ArrayList<>(run.commandCount());
            for (int i = 0; i < run.commandCount(); i++) {
                Operation part = track(
                        run.partOfRun(i, action.requestOf(i), requestTimeoutNanos),
                        all.receiver(i));
                replies.count(part);
                parts.add(part);
            }
            return parts;
        }

        /** Puts the commands of a tracked run in its place, ahead of all waiting requests. */
        void requeueSplit(Operation run) {
            open--;
            List<Operation> parts = split(run);
            for (int i = parts.size() - 1; i >= 0; i--) {
                waiting.addFirst(parts.get(i));
            }
        }

        private void complete(Reply reply, Consumer<Reply> receiver) {
            boolean isFault = reply.isError() && reply.errorClass() != ErrorClass.FATAL;
            hasProgressed |= !isFault;
            dropsRequests |= isFault && isAbandoned;
            window++;
            if (--open == 0 && !dropsRequests) {
                pipelines.remove(connection);
            } else if (inFlight() == 0) {
                ready.add(this);
            }
            receiver.accept(reply);
        }

        void sendsTo(int next) {
            destination = next;
            epoch = views.epoch();
        }

        Forwards toGroup() {
            if (forwards == null) {
                forwards = Forwards.toGroup(connection, returned -> {
                    if (returned.hasRetries()) {
                        ready.add(this);
                    }
                });
            }
            return forwards;
        }

        boolean maySendTo(int next) {
            boolean isSame = next == destination
                    && (next != LOOKUP || !rules.isEnabled(Rule.O8))
                    && (next != GROUP
                            || epoch == views.epoch()
                                    && inFlight() < window
                                    && (forwards == null || !forwards.isClosed));
            return inFlight() == 0 || isSame || next != GROUP && !rules.isEnabled(Rule.O2);
        }
    }

    private final String self;
    private final Rules rules;
    private final long requestTimeoutNanos;
    private final DurableView views;
    private final Peers peers;
    private final Forwarder forwarder;
    private final Network network;
    private final GroupExecutor localGroup;
    private final SlotRequests slots;
    private final OperationReplies replies;
    private final Map<Long, Pipeline> pipelines = new LinkedHashMap<>();

    /** The pipelines that can send more. Replies only add to this set, because they arrive in the middle of other work. */
    private final Set<Pipeline> ready = new LinkedHashSet<>();

    OrderedRequests(
            NodeConfig config,
            ClusterLinks cluster,
            Forwarder forwarder,
            Network network,
            GroupExecutor localGroup,
            SlotRequests slots,
            OperationReplies replies) {
        this.slots = slots;
        this.self = config.id();
        this.rules = config.rules();
        this.requestTimeoutNanos = config.timing().requestTimeoutNanos();
        this.views = cluster.views();
        this.peers = cluster.peers();
        this.forwarder = forwarder;
        this.network = network;
        this.localGroup = localGroup;
        this.replies = replies;
    }

    /** A request that the only replica of the group executes at once cannot be retried or overtaken, and so needs no pipeline. */
    void add(long now, Operation operation) {
        if (operation.isForwarded()) {
            localGroup.serve(now, operation);
        } else if (mustSplit(operation)) {
            Pipeline pipeline = pipelineOf(operation);
            replies.uncount(operation);
            pipeline.waiting.addAll(pipeline.split(operation));
            send(now, pipeline, operation.commandCount());
        } else {
            Outcome outcome = needsNoPipeline(operation)
                    ? localGroup.execute(now, operation)
                    : Outcome.NOT_NOW;
            if (outcome == Outcome.NOT_NOW) {
                Pipeline pipeline = pipelineOf(operation);
                pipeline.waiting.add(pipeline.track(operation));
                send(now, pipeline, 1);
            } else {
                takeBackUnlessDone(operation, outcome);
            }
        }
    }

    /** Returns -1 if the connection has all its replies. */
    int newestOpenSlot(long connection) {
        Pipeline pipeline = pipelines.isEmpty() ? null : pipelines.get(connection);
        return pipeline == null ? -1 : pipeline.newestSlot;
    }

    private boolean canFailOver(int slot) {
        Assignment group =
                views.view().assignment(slot < Slots.COUNT ? Slots.TRANSACTION_LOG : slot);
        return group != null && group.voters().size() > 1;
    }

    private boolean needsNoPipeline(Operation operation) {
        return !canFailOver(operation.slot())
                && (pipelines.isEmpty() || !pipelines.containsKey(operation.connection()));
    }

    private Pipeline pipelineOf(Operation operation) {
        return pipelines.computeIfAbsent(
                operation.connection(),
                connection -> new Pipeline(operation.arrivedAt(), connection));
    }

    /** Takes back a request that the only replica of the group has not executed. */
    private void takeBackUnlessDone(Operation operation, Outcome outcome) {
        if (outcome != Outcome.DONE) {
            Pipeline pipeline = pipelineOf(operation);
            pipeline.waiting.addFirst(outsideGroup(
                    operation.onReply() == null ? pipeline.track(operation) : operation,
                    GroupExecutor.scopeFor(outcome, operation)));
            ready.add(pipeline);
        }
    }

    private static Operation outsideGroup(Operation operation, Route.Scope scope) {
        return operation.with(operation.request().withOrder(false).with(scope));
    }

    private static Route.Scope scopeOf(Operation operation) {
        return operation.request().route().scope();
    }

    boolean hasPendingWork() {
        return !ready.isEmpty();
    }

    /** Sends the requests whose predecessors have returned. */
    void sendReady(long now) {
        if (ready.isEmpty()) {
            return;
        }
        List<Pipeline> all = List.copyOf(ready);
        ready.clear();
        for (Pipeline pipeline : all) {
            send(now, pipeline, REQUESTS_PER_TURN);
            if (pipeline.open == 0) {
                pipelines.remove(pipeline.connection, pipeline);
            }
        }
    }

    private void send(long now, Pipeline pipeline, int countMax) {
        requeueReturned(pipeline);
        pipeline.progressAt = pipeline.hasProgressed ? now : pipeline.progressAt;
        pipeline.hasProgressed = false;
        for (int sent = 0; !pipeline.waiting.isEmpty(); sent++) {
            if (mustSplit(pipeline.waiting.element())) {
                Operation run = pipeline.waiting.remove();
                if (run.retry() != null) {
                    run.retry().finish();
                }
                replies.uncount(run);
                pipeline.requeueSplit(run);
            }
            int destination = destinationOf(pipeline.waiting.element());
            if (!pipeline.maySendTo(destination)) {
                return;
            }
            if (sent == countMax) {
                ready.add(pipeline);
                return;
            }
            PipelineBatch batch =
                    mayBatch(pipeline) ? PipelineBatch.takeFrom(pipeline.waiting) : null;
            pipeline.sendsTo(batch == null ? destination : BATCH);
            if (batch == null) {
                sendNow(now, pipeline, pipeline.waiting.remove());
            } else {
                sendBatch(now, pipeline, batch);
            }
        }
    }

    private boolean mustSplit(Operation operation) {
        return operation.request().isRun()
                && scopeOf(operation) != Route.Scope.LOOKUP
                && !(areRunsEnabled() && destinationOf(operation) == GROUP);
    }

    private boolean areRunsEnabled() {
        return views.view().format() >= Formats.RUNS;
    }

    /** The replies of the text protocol have versions, which a transaction does not know. */
    private boolean mayBatch(Pipeline pipeline) {
        return pipeline.inFlight() == 0
                && !pipeline.lacksManager
                && !views.hasConsistencyGroup()
                && isReachable(views.view().assignment(Slots.TRANSACTION_LOG))
                && network.isRedisClient(pipeline.connection & ~STAND_IN);
    }

    /** A refusal may concern only one of the requests, such as a write to a full store. They are then sent one by one. */
    private void sendBatch(long now, Pipeline pipeline, PipelineBatch batch) {
        Operation transaction = batch.toOperation(reply -> {
            if (!batch.tryComplete(reply, replies)) {
                // The requests' own slots may be available, so their timeouts start again.
                pipeline.hasProgressed = true;
                pipeline.lacksManager = reply.isError(ErrorCode.UNAVAILABLE);
                for (int i = batch.operations().size() - 1; i >= 0; i--) {
                    Operation returned = batch.operations().get(i);
                    pipeline.waiting.addFirst(outsideGroup(returned, scopeOf(returned)));
                }
                ready.add(pipeline);
            }
        });
        if (replies.tryAdmit(transaction)) {
            sendNow(now, pipeline, transaction);
        }
    }

    private int destinationOf(Operation operation) {
        if (operation.request().isOrdered()
                && views.hasOnePrimary(operation.slot())
                && !operation.action().isLargeForGroup()
                && isReachable(views.view().assignment(operation.slot()))) {
            return GROUP;
        }
        if (operation.request().isRun()) {
            return LOOKUP;
        }
        return operation.request().isCrossSlot() ? MANAGER : operation.slot();
    }

    private boolean isReachable(@Nullable Assignment assignment) {
        return assignment != null
                && (assignment.primary().equals(self)
                        || peers.servingPrimaryOf(assignment) != null);
    }

    private void sendNow(long now, Pipeline pipeline, Operation queued) {
        long waitedNanos = pipeline.progressAt - queued.arrivedAt();
        Operation operation = waitedNanos > 0 ? queued.extendedBy(waitedNanos) : queued;
        if (pipeline.dropsRequests
                || operation.deadline() < now && now > operation.arrivedAt() + SHORT_WAIT_NANOS) {
            replies.unavailable(
                    operation,
                    "an earlier command of this connection has failed or taken too long; nothing was applied. See the nodes with: kv status");
        } else if (pipeline.destination == GROUP) {
            sendToGroup(now, pipeline, operation);
        } else if (pipeline.destination == LOOKUP) {
            slots.add(now, operation.replyingTo(reply -> lookedUp(pipeline, operation, reply)));
        } else {
            slots.add(now, outsideGroup(operation, scopeOf(operation)));
        }
    }

    /**
     * A run that was not executed starts again as the request of a stand-in for its connection. In the reply cache of the connection itself, its
     * new number would tell the retries behind it that they have been overtaken.
     */
    private void lookedUp(Pipeline pipeline, Operation run, Reply reply) {
        Consumer<Reply> onReply = Objects.requireNonNull(run.onReply());
        if (!reply.isError(ErrorCode.CROSS_SLOT)) {
            onReply.accept(reply);
            return;
        }
        Operation again = run.startedAgainBy(run.connection() | STAND_IN);
        Pipeline standIn = new Pipeline(run.arrivedAt(), again.connection());
        standIn.hasProgressed = true;
        standIn.isAbandoned = pipeline.isAbandoned;
        standIn.output = (result, sequence) -> {
            pipeline.dropsRequests |= standIn.dropsRequests;
            onReply.accept(result);
        };
        replies.count(again);
        standIn.waiting.add(standIn.track(again));
        pipelines.put(standIn.connection, standIn);
        ready.add(standIn);
    }

    /** Returns the ids that the requests of a connection have. */
    long[] idsOf(long connection) {
        return pipelines.containsKey(connection | STAND_IN)
                ? new long[] {connection, connection | STAND_IN}
                : new long[] {connection};
    }

    private void sendToGroup(long now, Pipeline pipeline, Operation operation) {
        Assignment assignment = Objects.requireNonNull(views.view().assignment(operation.slot()));
        if (!assignment.primary().equals(self)) {
            forwarder.send(
                    now, operation, assignment, peers.of(assignment.primary()), pipeline.toGroup());
        } else if (canFailOver(operation.slot())) {
            localGroup.serve(
                    now, forwarder.sendLocally(now, operation, assignment, pipeline.toGroup()));
        } else {
            takeBackUnlessDone(operation, localGroup.execute(now, operation));
        }
    }

    /** Once all requests have returned from the group, those without a result go first, in their order (rule O4). */
    private void requeueReturned(Pipeline pipeline) {
        Forwards forwards = pipeline.forwards;
        if (forwards == null || forwards.hasInFlight()) {
            return;
        }
        pipeline.forwards = null;
        if (!forwards.hasRetries()) {
            return;
        }
        Deque<Operation> retries = forwarder.takeRetries(forwards);
        pipeline.window = 1;
        while (!retries.isEmpty()) {
            Operation retry = nextAttempt(retries.removeLast(), retries.isEmpty());
            if (rules.isEnabled(Rule.O4)) {
                pipeline.waiting.addFirst(retry);
            } else {
                pipeline.waiting.addLast(retry);
            }
        }
    }

    /** @param isFirst the others may have returned only because they followed this one */
    private Operation nextAttempt(Operation returned, boolean isFirst) {
        RetryState state = Objects.requireNonNull(returned.retry());
        if (state.lookupTerm() != 0) {
            // Neither the manager nor the commands of a split run know of the first attempt (rules
            // O6 and O7).
            boolean needsLookup = returned.request().isRun()
                    ? rules.isEnabled(Rule.O7)
                    : returned.request().isCrossSlot() && rules.isEnabled(Rule.O6);
            return outsideGroup(returned, needsLookup ? Route.Scope.LOOKUP : scopeOf(returned));
        }
        // Under its old number, the request's successor could take a stale reply for its execution.
        state.finish();
        Operation fresh = returned.withRetryState(null);
        return isFirst ? outsideGroup(fresh, scopeOf(fresh)) : fresh;
    }

    /** As in Redis, the requests of a client that has given up still run, but only until one would wait for a retry. */
    void abandon(long connection) {
        Pipeline pipeline = pipelines.get(connection);
        if (pipeline != null) {
            pipeline.isAbandoned = true;
            if (pipeline.forwards != null) {
                pipeline.forwards.abandon(connection);
            }
        }
    }
}
