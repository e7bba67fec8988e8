package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.write.LongOperations;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.request.Level;

import java.util.BitSet;

/** Fails requests that timed out while waiting for their slot, with an error that explains the cause. */
final class WaitTimeouts {
    private final DurableView views;
    private final RoleTable roles;
    private final LongOperations longOperations;
    private final BitSet maintenanceLocks;
    private final PendingIntents intents;
    private final ReadConfirmation reads;
    private final OperationReplies replies;

    WaitTimeouts(
            DurableView views,
            RoleTable roles,
            WritePath writes,
            PendingIntents intents,
            ReadConfirmation reads,
            OperationReplies replies) {
        this.views = views;
        this.roles = roles;
        this.longOperations = writes.longOperations;
        this.maintenanceLocks = writes.maintenanceLocks;
        this.intents = intents;
        this.reads = reads;
        this.replies = replies;
    }

    /** Whether a long operation or a transaction runs in the slot. Unlike an intent, its lock does not outlast a fault. */
    boolean isEvaluating(int slot) {
        PrimaryRole role = roles.of(slot);
        return longOperations.isLocked(slot)
                || maintenanceLocks.get(slot)
                || role != null && role.isInTransaction() && intents.count() == 0;
    }

    void fail(long now, Operation operation) {
        PrimaryRole role = roles.of(operation.slot());
        boolean isServedHere = role != null && role.serves();
        String unreachable = role != null && isServedHere
                ? reads.unreachableReason(now, Level.QUORUM, role)
                : null;
        if (longOperations.isLocked(operation.slot())) {
            replies.overloaded(
                    operation,
                    "a script is running in this key's slot; nothing was applied."
                            + " Wait for it to finish, or stop it with SCRIPT KILL",
                    "1s");
        } else if (role != null && role.isInTransaction() && intents.count() > 0) {
            replies.unavailable(
                    operation,
                    "this key's slot waits for the outcome of a cross-slot transaction; nothing was applied."
                            + " See the nodes with: kv status");
        } else if (unreachable != null) {
            replies.unavailable(operation, unreachable);
        } else if (isServedHere) {
            replies.overloaded(
                    operation,
                    "earlier requests held up this key's slot; nothing was applied. Try again",
                    "50ms");
        } else {
            replies.unavailable(operation, unavailableReason(operation.slot()));
        }
    }

    private String unavailableReason(int slot) {
        String advice = "; nothing was applied. See the nodes with: kv status";
        if (!views.accepting()) {
            return "this node has not joined its cluster yet" + advice;
        }
        Assignment assignment = views.view().assignment(slot);
        if (assignment == null) {
            return "the cluster has not formed yet: too few nodes have registered, or some are still joining"
                    + advice;
        }
        return "the key's primary " + assignment.primary()
                + " cannot be reached or is still taking over" + advice;
    }
}
