package io.ringkv.node.core.execution.serving;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.execution.write.Outcome;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Route;

import java.util.function.IntPredicate;

/**
 * Executes ordered requests on the primary of the consistency group, or of one of databases 1-15. Nothing waits here: a request is executed at once, or
 * returns to its client's node without any effect. So a busy slot holds up only the connections that need it.
 */
final class GroupExecutor {
    private static final String SCOPE_FIELD = "scope";
    private static final Reply RETURNED = Reply.error(
            ErrorCode.NOT_PRIMARY,
            "the consistency group cannot execute this request now; nothing was applied");

    private final DurableView views;
    private final LocalSlots storage;
    private final HeldSlots held;
    private final PrimaryExecutor executor;
    private final OperationReplies replies;
    private final LoadMeter load;
    private final IntPredicate acceptsRecords = this::acceptsRecords;

    GroupExecutor(
            DurableView views,
            LocalSlots storage,
            HeldSlots held,
            PrimaryExecutor executor,
            OperationReplies replies,
            LoadMeter load) {
        this.views = views;
        this.storage = storage;
        this.held = held;
        this.executor = executor;
        this.replies = replies;
        this.load = load;
    }

    /** Handles an attempt that the client's node can retry. If it returns, it says which scope its evaluation has shown it to need. */
    void serve(long now, Operation operation) {
        Outcome outcome = execute(now, operation);
        if (outcome != Outcome.DONE) {
            replies.complete(
                    operation,
                    RETURNED.with(SCOPE_FIELD, scopeFor(outcome, operation).name()));
        }
    }

    static Route.Scope scopeFor(Outcome outcome, Operation operation) {
        return switch (outcome) {
            case NEEDS_TIME -> Route.Scope.BACKGROUND;
            case NEEDS_SLOTS -> Route.Scope.CROSS_SLOT;
            case NEEDS_SLOTS_AND_TIME -> Route.Scope.CROSS_SLOT_BACKGROUND;
            case DONE, NOT_NOW, NEEDS_SPLIT -> operation.request().route().scope();
        };
    }

    /** On the client's node: applies what {@link #serve} has said, if the reply is from there. */
    static Operation withNeededScope(Operation operation, Reply notPrimary) {
        String scope = notPrimary.field(SCOPE_FIELD);
        return scope == null
                ? operation
                : operation.with(operation.request().with(Route.Scope.valueOf(scope)));
    }

    Outcome execute(long now, Operation operation) {
        PrimaryRole role = storage.roles().of(operation.slot());
        if (role == null
                || !isOpen(role)
                || !followsPredecessor(operation, role)
                || !canLogEarlierReplies(operation, role)
                || executor.mustReturn(operation, role.term())
                || executor.mustWait(now, operation, role)) {
            return Outcome.NOT_NOW;
        }
        Outcome outcome = executor.execute(now, operation, role);
        if (outcome == Outcome.DONE) {
            load.countRequests(operation);
        }
        return outcome;
    }

    private boolean isOpen(PrimaryRole role) {
        return views.hasOnePrimary(role.slotNumber())
                && role.active()
                && !held.isHeld(role.slotNumber());
    }

    /** Replicating a reply appends a record to its slot, which would restart whatever has locked that. */
    private boolean canLogEarlierReplies(Operation operation, PrimaryRole role) {
        Attempt attempt = operation.attempt();
        return attempt == null
                || !attempt.isPipelined()
                || !operation.isWrite()
                || role.followers().isEmpty()
                || storage.cache().allUnloggedBefore(attempt, acceptsRecords);
    }

    private boolean acceptsRecords(int slot) {
        PrimaryRole role = storage.roles().of(slot);
        return role != null
                && (role.group() != null || slot >= Slots.COUNT)
                && role.serves()
                && !executor.isLocked(role);
    }

    /**
     * A predecessor that was returned or refused, or whose reply could not be kept, has no entry in the reply cache. Its
     * retry would then be executed, and must not be overtaken (rule O3).
     */
    private boolean followsPredecessor(Operation operation, PrimaryRole role) {
        Forwarded header = operation.forwarded();
        Attempt attempt = operation.attempt();
        return header == null
                || attempt == null
                || header.predecessor() == 0
                || executor.newestExecutedOf(attempt) == header.predecessor()
                || !role.rules().isEnabled(Rule.O3);
    }
}
