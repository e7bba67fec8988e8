package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.execution.write.LongOperations;
import io.ringkv.node.core.execution.write.WriteGroups;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.Level;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Routes data requests. Those of this node's clients go through the {@link Forwarder}, and those that have reached their
 * primary to the {@link PrimaryExecutor}. If a slot has no serving primary yet, its requests wait in order, until their
 * deadlines.
 */
public final class DataRequests implements LongOperations.Listener {
    private static final long SHORT_WAIT_NANOS = 100_000_000L;

    private final String self;
    private final RoleTable roles;
    private final DurableView views;
    private final Peers peers;
    private final RequestAdmission admission;

    private final PrefetchBatch arrivals;
    private final HeldSlots held;
    private final Forwarder forwarder;
    private final OrderedRequests ordered;
    private final PrimaryExecutor executor;
    private final ReplicaReads replicaReads;
    private final CommandSplitter splitter;
    private final CombinedAttempts combined;
    private final Redirects redirects;
    private final WaitTimeouts waitTimeouts;
    private final LoadMeter load;
    private final PropagatedTerms propagatedTerms;
    private Consumer<Operation> crossSlot = operation -> {};
    private LongConsumer beforeRetry = now -> {};

    /** The time of the last retry. Operations that are queued again between two retries count as waiting since then. */
    private long lastRetryAt;

    private long maintenanceRequests;

    DataRequests(
            String self,
            LocalSlots storage,
            ClusterLinks cluster,
            RequestAdmission admission,
            HeldSlots held,
            Forwarder forwarder,
            OrderedRequests ordered,
            PrimaryExecutor executor,
            ReplicaReads replicaReads,
            CommandSplitter splitter,
            CombinedAttempts combined,
            Redirects redirects,
            WaitTimeouts waitTimeouts,
            LoadMeter load) {
        this.self = self;
        this.roles = storage.roles();
        this.views = cluster.views();
        this.peers = cluster.peers();
        this.admission = admission;

        this.arrivals = new PrefetchBatch(roles, storage.rows());
        this.held = held;
        this.forwarder = forwarder;
        this.ordered = ordered;
        this.executor = executor;
        this.replicaReads = replicaReads;
        this.splitter = splitter;
        this.combined = combined;
        this.redirects = redirects;
        this.waitTimeouts = waitTimeouts;
        this.load = load;
        this.propagatedTerms = executor.propagatedTerms();
    }

    void onCrossSlot(Consumer<Operation> receiver) {
        crossSlot = receiver;
    }

    /** @param forwarded null unless another node has sent the request */
    public void admit(
            long now,
            long connection,
            long sequence,
            DataRequest received,
            @Nullable Forwarded forwarded) {
        Operation operation = admission.admit(now, connection, sequence, received, forwarded, null);
        if (operation != null) {
            arrive(now, operation);
        }
    }

    /** Executes a request of this node itself, and drops its reply. */
    public void submitMaintenance(long now, DataRequest request) {
        admit(now, OperationReplies.MAINTENANCE, ++maintenanceRequests, request, null);
        routeArrivals(now);
    }

    /** Queues a request of this node itself behind those that wait for its slot. */
    public void enqueue(long now, DataRequest request, Consumer<Reply> onReply) {
        Operation operation = admission.admit(
                now, OperationReplies.MAINTENANCE, ++maintenanceRequests, request, null, onReply);
        if (operation != null) {
            held.add(now, operation);
        }
    }

    private void arrive(long now, Operation operation) {
        DataRequest request = operation.request();
        if (request.isCrossSlot() && !request.isOrdered()) {
            routeArrivals(now);
            crossSlot.accept(operation);
            return;
        }
        if (request.isPerPrimary()) {
            split(now, operation);
            return;
        }
        if (!operation.isForwarded()) {
            combined.handOver(operation.slot(), operation.connection());
            if (request.isOrdered() && !request.isCrossSlot()) {
                long connection = operation.connection();
                load.countOrdered(connection, operation.slot(), ordered.newestOpenSlot(connection));
            }
        }
        // Only simple requests are batched. Others may take long or get an immediate reply, which
        // their connection must know before it reads more requests.
        boolean canBatch = operation.level() == Level.QUORUM
                && (request.action() instanceof CommandAction command
                        ? command.keyCount() <= WriteGroups.KEYS_MAX
                        : operation.verb() == Verb.GET || operation.verb() == Verb.PUT);
        if (!arrivals.add(operation) || !canBatch) {
            routeArrivals(now);
        }
    }

    private void split(long now, Operation operation) {
        if (operation.isWrite() && operation.isForwarded()) {
            combined.serve(operation, part -> arrive(now, part));
            return;
        }
        routeArrivals(now);
        if (operation.isWrite()) {
            splitter.write(now, operation, part -> arrive(now, part));
        } else {
            splitter.read(now, operation);
        }
    }

    /**
     * Routes the batched requests. Must be called before any other request is handled, and before the end of the event
     * loop turn.
     */
    public void routeArrivals(long now) {
        if (!arrivals.isEmpty()) {
            arrivals.drainTo(
                    group -> executeGroup(now, group), operation -> dispatch(now, operation));
        }
    }

    /** Routes a request behind those that wait for its destination. */
    void dispatch(long now, Operation operation) {
        if (operation.request().isOrdered()) {
            ordered.add(now, operation);
        } else if (operation.request().isCrossSlot()) {
            crossSlot.accept(operation);
        } else if (held.isHeld(operation.slot())) {
            held.add(now, operation);
        } else {
            route(now, operation);
        }
    }

    private @Nullable Assignment assignmentOf(int slot) {
        return views.accepting() ? views.view().assignment(slot) : null;
    }

    /** Returns how many of the writes were executed. Those of this node's clients may have been replaced by their attempts. */
    private int executeGroup(long now, List<Operation> group) {
        int slot = group.get(0).slot();
        PrimaryRole role = roles.of(slot);
        Assignment assignment = assignmentOf(slot);
        if (role == null
                || assignment == null
                || held.isHeld(slot)
                || forwarder.mustWait(group.get(0), assignment)) {
            return 0;
        }
        int executed;
        if (group.get(0).request().isOrdered()) {
            executed = ordered.executeTogether(now, group, role);
        } else {
            group.replaceAll(write ->
                    write.isForwarded() ? write : forwarder.sendLocally(now, write, assignment));
            executed = executor.executeGroup(now, group, role);
        }
        load.countRequests(slot, executed);
        return executed;
    }

    private void route(long now, Operation operation) {
        Assignment assignment = assignmentOf(operation.slot());
        if (assignment == null) {
            held.add(now, operation);
            return;
        }
        boolean readsChunk = operation.request().readsChunk();
        if (readsChunk && assignment.primary().equals(self)) {
            executor.readChunk(now, operation);
            return;
        }
        if (operation.level() == Level.ONE
                && !readsChunk
                && !operation.isWrite()
                && replicaReads.tryRead(now, operation, assignment)) {
            return;
        }
        if (operation.isForwarded()) {
            serve(now, operation, assignment);
        } else {
            send(now, operation, assignment);
        }
    }

    /** Sends the request of a client to the primary, or redirects the client there. It waits while the primary is unreachable. */
    private void send(long now, Operation operation, Assignment assignment) {
        if (forwarder.mustWait(operation, assignment) || held.isBlocked(operation.slot())) {
            held.add(now, operation);
        } else if (Forwarder.hasLeftSlot(operation)) {
            forwarder.awaitTransaction(operation);
            crossSlot.accept(operation);
        } else if (assignment.primary().equals(self)) {
            serve(now, forwarder.sendLocally(now, operation, assignment), assignment);
        } else {
            Peer primary = peers.servingPrimaryOf(assignment);
            if (primary == null) {
                held.addBlocking(now, operation);
            } else if (redirects.canRedirect(operation, assignment)
                    && propagatedTerms.hasPropagated(now, assignment.term())) {
                redirects.redirect(operation, assignment);
            } else {
                forwarder.send(now, operation, assignment, primary);
            }
        }
    }

    /**
     * Handles a request that was sent to this node as the primary. It is not forwarded again (rule E7). If it must return, it
     * does not queue behind others, because its node holds back later requests until it has the reply.
     */
    private void serve(long now, Operation operation, Assignment assignment) {
        PrimaryRole role = roles.of(operation.slot());
        boolean isPrimary = role != null || assignment.primary().equals(self);
        Attempt attempt = operation.attempt();
        boolean needsView = attempt == null
                ? !isPrimary && views.needsEpoch(operation.epoch())
                : attempt.term() > assignment.term();
        if (!needsView && (!isPrimary || executor.mustReturn(operation, assignment.term()))) {
            redirects.redirect(operation, assignment);
        } else if (needsView
                || role == null
                || held.isBlocked(operation.slot())
                || executor.mustWait(now, operation, role)) {
            held.addBlocking(now, operation);
        } else {
            load.countRequests(operation.slot(), 1);
            executor.execute(now, operation, role);
        }
    }

    /**
     * Holds back client writes that arrive from now on (rule B3). Reads continue, unless they would overtake a held
     * write.
     */
    void holdWrites() {
        executor.holdWrites(true);
    }

    void resumeWrites(long now) {
        executor.holdWrites(false);
        retryWaiting(now);
    }

    /** Holds back the writes for which the condition is true; none for null. Call {@link #retryWaiting} after relaxing it. */
    public void throttleWrites(@Nullable Predicate<Operation> mustWait) {
        executor.throttleWrites(mustWait);
    }

    public boolean writesHeld() {
        return executor.writesHeld();
    }

    /** Starts serving these slots, including the writes in flight that they inherited from the previous term. */
    public void startServing(long now, List<PrimaryRole> serving) {
        for (PrimaryRole role : serving) {
            if (role.oldestInheritedWriteAt() != Long.MAX_VALUE) {
                held.recordWait(now - role.oldestInheritedWriteAt());
            }
        }
        retryWaiting(now);
    }

    void viewAdopted(long now) {
        propagatedTerms.adopted(now, views.epoch());
        retryWaiting(now);
    }

    @Override
    public void restart(long now, Operation operation) {
        held.addFirst(now, new ArrayDeque<>(List.of(operation)));
    }

    @Override
    public void slotUnlocked(long now) {
        retryWaiting(now);
    }

    /**
     * Drops this connection's requests that are waiting for their slot or for a retry. The client may retry them elsewhere, and they
     * must not be applied twice.
     */
    public void abandon(long connection) {
        ordered.abandon(connection);
        combined.handOverAll(connection);
        forwarder.abandon(connection);
        held.remove(connection).forEach(operation -> waitTimeouts.fail(lastRetryAt, operation));
    }

    /** Sets the work that comes first in a slot that has been unlocked. */
    public void beforeRetry(LongConsumer action) {
        beforeRetry = action;
    }

    /** Retries all waiting requests. */
    public void retryWaiting(long now) {
        beforeRetry.accept(now);
        forwarder.takeRetries(now, retries -> held.addFirst(lastRetryAt, retries));
        long elapsedNanos = now - lastRetryAt;
        lastRetryAt = now;
        held.retry(now, waiting -> {
            Operation operation =
                    waitsForLongWork(now, waiting) ? waiting.extendedBy(elapsedNanos) : waiting;
            if (operation.deadline() > now) {
                route(now, operation);
            } else {
                waitTimeouts.fail(now, operation);
            }
        });
    }

    /** Such a wait does not count toward the default timeout, which is meant for faults. */
    private boolean waitsForLongWork(long now, Operation operation) {
        return now - operation.arrivedAt() > SHORT_WAIT_NANOS
                && (waitTimeouts.isEvaluating(operation.slot())
                        || forwarder.awaitsTransaction(operation.slot()));
    }
}
