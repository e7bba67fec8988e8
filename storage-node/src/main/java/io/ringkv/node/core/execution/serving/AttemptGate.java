package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.write.CommandEvaluator;
import io.ringkv.node.core.replication.primary.PendingWrite;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.Reply;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Decides on the primary whether an attempt at a numbered request is executed, returned to its node, or answered from the cache. */
final class AttemptGate {

    private record Pipeline(long session, long client, int slot) {
        Pipeline(Attempt attempt, int slot) {
            this(attempt.session(), attempt.client(), slot);
        }
    }

    private final Rules rules;
    private final Handshakes handshakes;
    private final ReplyCache cache;
    private final OperationReplies replies;

    /** The attempts that were returned to become cross-slot transactions. */
    private final Map<Pipeline, Operation> returned = new LinkedHashMap<>();

    private boolean isStopping;

    AttemptGate(Rules rules, Handshakes handshakes, ReplyCache cache, OperationReplies replies) {
        this.rules = rules;
        this.handshakes = handshakes;
        this.cache = cache;
        this.replies = replies;
    }

    /**
     * Whether the attempt must return to its node unexecuted. The node may have retried it already (rule R5), or it would
     * overtake a transaction (rule R4). In either case, the rest of its pipeline returns too.
     */
    boolean mustReturn(Operation operation, long term) {
        Attempt attempt = operation.attempt();
        return attempt != null && mustReturn(operation, attempt, operation.slot(), term);
    }

    /** For one slot of a write to several. */
    boolean mustReturn(Operation operation, Attempt attempt, int slot, long term) {
        boolean isCurrent = attempt.term() == term && isConnected(operation);
        if (!isCurrent && rules.isEnabled(Rule.R5)
                || isStopping && operation.localSender() == null) {
            return true;
        }
        if (returned.isEmpty()) {
            return false;
        }
        Pipeline pipeline = new Pipeline(attempt, slot);
        if (!attempt.isPipelined()) {
            returned.remove(pipeline);
        }
        return returned.containsKey(pipeline) && rules.isEnabled(Rule.R4);
    }

    static boolean isRetry(Operation operation) {
        Attempt attempt = operation.attempt();
        return attempt != null && attempt.lookupTerm() != 0;
    }

    /** Replies to a retry that must not be executed (rules R1 and R2). Returns false for any other request. */
    boolean replyFromCache(Operation operation, PrimaryRole role) {
        Reply reply = isRetry(operation)
                ? cache.replyTo(Objects.requireNonNull(operation.attempt()), role.slot())
                : null;
        if (reply != null) {
            role.addRetried(new PendingWrite(operation, role.newest(), role.lastSequence(), reply));
        }
        return reply != null;
    }

    /** Returns a request that needs other slots. Only its client's node could retry it as a transaction if this node failed. */
    void returnAsTransaction(Operation operation, Attempt attempt) {
        returned.put(new Pipeline(attempt, operation.slot()), operation);
        replies.complete(operation, CommandEvaluator.LEFT_SLOT);
    }

    /** Until then, the next term could still recover an earlier attempt that this one lacks. */
    static boolean mustAwaitActiveTerm(Operation operation, PrimaryRole role) {
        return isRetry(operation) && !role.active();
    }

    /** Returns the waiting attempts of other nodes too, which would overtake the long operations that have returned. */
    void stop() {
        isStopping = true;
    }

    void tick() {
        returned.values()
                .removeIf(operation -> !isConnected(operation)
                        || cache.isReleased(Objects.requireNonNull(operation.attempt())));
    }

    private boolean isConnected(Operation operation) {
        return operation.localSender() != null || handshakes.isCurrentPeer(operation.connection());
    }
}
