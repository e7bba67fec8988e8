package io.ringkv.node.core.execution.serving;

import io.ringkv.model.cluster.Majority;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.write.Outcome;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

/** Executes the requests for the slots of which this node is the primary, and says when they must wait instead. */
final class PrimaryExecutor {

    private final LocalSlots storage;
    private final DurableView views;
    private final HeldSlots held;
    private final WritePath writes;
    private final OperationReplies replies;
    private final AttemptGate gate;
    private final WritePauses pauses;
    private final PropagatedTerms propagatedTerms = new PropagatedTerms();

    PrimaryExecutor(
            LocalSlots storage,
            DurableView views,
            HeldSlots held,
            WritePath writes,
            OperationReplies replies,
            AttemptGate gate,
            WritePauses pauses) {
        this.pauses = pauses;
        this.storage = storage;
        this.views = views;
        this.held = held;
        this.writes = writes;
        this.replies = replies;
        this.gate = gate;
    }

    PropagatedTerms propagatedTerms() {
        return propagatedTerms;
    }

    boolean mustReturn(Operation operation, long term) {
        return gate.mustReturn(operation, term);
    }

    boolean isLocked(PrimaryRole role) {
        return role.holdsRequests() || writes.isLocked(role);
    }

    /** Returns null unless a read of the slot would be executed here at once. */
    @Nullable
    PrimaryRole roleIfOpen(int slot) {
        PrimaryRole role = storage.roles().of(slot);
        return role != null && views.accepting() && !held.isHeld(slot) && isOpen(role)
                ? role
                : null;
    }

    private boolean isOpen(PrimaryRole role) {
        return role.serves() && !isLocked(role) && !role.awaitsTransaction();
    }

    boolean mustWait(long now, Operation operation, PrimaryRole role) {
        return !isOpen(role)
                || AttemptGate.mustAwaitActiveTerm(operation, role)
                || operation.isWrite()
                        && (pauses.holds(operation)
                                || awaitsReplicas(now, operation, role)
                                || awaitsLastReplicas(now, operation, role));
    }

    /** A term starts as soon as a majority is in sync. A write at level {@code all} gives the others a moment too. */
    private boolean awaitsLastReplicas(long now, Operation write, PrimaryRole role) {
        return write.level() == Level.ALL
                && !propagatedTerms.hasPropagated(now, role.term())
                && role.followers().stream()
                        .anyMatch(follower -> follower.isVoter()
                                && follower.reachable()
                                && !follower.isComplete());
    }

    /**
     * The client of a numbered write does not retry, so the write waits for replicas that are UP: they will catch up, reconnect
     * or fail over. A retry always waits, because its refusal would leave the outcome unknown.
     */
    private boolean awaitsReplicas(long now, Operation write, PrimaryRole role) {
        return write.attempt() != null
                && !writes.admission.canReplicate(now, role)
                && (AttemptGate.isRetry(write)
                        || Majority.of(role.assignment().voters(), views.view()::isUp));
    }

    Outcome execute(long now, Operation operation, PrimaryRole role) {
        if (AttemptGate.isRetry(operation)) {
            commitSharedWrites();
        }
        if (gate.replyFromCache(operation, role)) {
            return Outcome.DONE;
        }
        if (operation.request().route().scope() == Route.Scope.LOOKUP) {
            return Outcome.NEEDS_SLOTS;
        }
        if (operation.level() == Level.ALL && !operation.isWrite()) {
            storage.readRepairQueue().request(operation.slot());
        }
        return writes.commands.execute(now, operation, role);
    }

    /** See {@link SharedWrites#commit}. */
    void commitSharedWrites() {
        writes.shared.commit();
    }

    /** Returns the number of the last request of the attempt's client that was executed here; 0 if that is not known. */
    long newestExecutedOf(Attempt attempt) {
        long uncached = writes.shared.newestUncachedOf(attempt);
        return uncached != 0 ? uncached : storage.cache().newestOf(attempt);
    }

    /** Replies at once, because the read that computed the chunks has been confirmed. */
    void readChunk(long now, Operation operation) {
        replies.complete(operation, writes.largeReplies.next(now, operation));
    }
}
