package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.execution.write.LongOperations;
import io.ringkv.node.core.execution.write.Outcome;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * Routes the requests that need no consistency group. Those of this node's clients go through the {@link Forwarder}, and those that have
 * reached their primary to the {@link PrimaryExecutor}. If a slot has no serving primary yet, its requests wait in order, until their
 * deadlines.
 */
public final class SlotRequests {
    private static final long SHORT_WAIT_NANOS = 100_000_000L;

    private final String self;
    private final RoleTable roles;
    private final DurableView views;
    private final Peers peers;
    private final Handshakes handshakes;
    private final HeldSlots held;
    private final Forwarder forwarder;
    private final PrimaryExecutor executor;
    private final AttemptGate gate;
    private final LongOperations longOperations;
    private final ReplicaReads replicaReads;
    private final Redirects redirects;
    private final WaitTimeouts waitTimeouts;
    private final LoadMeter load;
    private final PropagatedTerms propagatedTerms;
    private @Nullable TransactionRoute transactions;
    private LongConsumer beforeRetry = now -> {};

    /** The time of the last retry. Operations that are queued again between two retries count as waiting since then. */
    private long lastRetryAt;

    SlotRequests(
            String self,
            RoleTable roles,
            ClusterLinks cluster,
            HeldSlots held,
            Forwarder forwarder,
            PrimaryExecutor executor,
            AttemptGate gate,
            LongOperations longOperations,
            ReplicaReads replicaReads,
            Redirects redirects,
            WaitTimeouts waitTimeouts,
            LoadMeter load) {
        this.self = self;
        this.roles = roles;
        this.views = cluster.views();
        this.peers = cluster.peers();
        this.handshakes = cluster.handshakes();
        this.held = held;
        this.forwarder = forwarder;
        this.executor = executor;
        this.gate = gate;
        this.longOperations = longOperations;
        this.replicaReads = replicaReads;
        this.redirects = redirects;
        this.waitTimeouts = waitTimeouts;
        this.load = load;
        this.propagatedTerms = executor.propagatedTerms();
    }

    /** Must be called once, before the first request. */
    public void sendTransactionsTo(TransactionRoute route) {
        transactions = route;
    }

    /** Routes a request to the transaction manager, or behind those that wait for its slot. */
    void add(long now, Operation operation) {
        if (operation.request().isCrossSlot()) {
            sendToManager(operation);
        } else if (held.isHeld(operation.slot())) {
            held.add(now, operation);
        } else {
            route(now, operation);
        }
    }

    private void sendToManager(Operation operation) {
        executor.commitSharedWrites();
        if (handshakes.inboundPeer(operation.connection()) == null) {
            load.countTransaction(operation.slot());
        }
        Objects.requireNonNull(transactions).add(operation);
    }

    @Nullable
    Assignment assignmentOf(int slot) {
        return views.accepting() ? views.view().assignment(slot) : null;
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
            sendToManager(operation);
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
            actOn(now, executor.execute(now, operation, role), operation, role);
        }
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

    /** Acts on the outcomes of the long operations that have ended. Returns whether that has unlocked a slot. */
    boolean takeBackLongOperations(long now) {
        if (!longOperations.hasEnded()) {
            return false;
        }
        for (LongOperations.Ended ended : longOperations.takeEnded()) {
            actOn(now, ended.outcome(), ended.operation(), ended.role());
        }
        return true;
    }

    private void actOn(long now, Outcome outcome, Operation operation, PrimaryRole role) {
        switch (outcome) {
            case DONE -> {}
            case NOT_NOW -> held.addFirst(now, new ArrayDeque<>(List.of(operation)));
            case NEEDS_TIME -> longOperations.lock(now, operation, role);
            case NEEDS_SLOTS, NEEDS_SLOTS_AND_TIME, NEEDS_SPLIT -> leftSlot(operation, role);
        }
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

    /** Only its client's node could retry a numbered request as a transaction, so that one returns there. */
    private void leftSlot(Operation operation, PrimaryRole role) {
        // It counts as a transaction instead.
        load.countRequests(operation.slot(), -1);
        Attempt attempt = operation.attempt();
        if (attempt == null) {
            load.countTransaction(operation.slot());
            Objects.requireNonNull(transactions).addFromSlot(operation, role);
        } else {
            gate.returnAsTransaction(operation, attempt);
        }
    }

    /** Fails the requests of a connection that wait for their slot. */
    void abandon(long connection) {
        held.remove(connection).forEach(operation -> waitTimeouts.fail(lastRetryAt, operation));
    }
}
