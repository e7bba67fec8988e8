package io.ringkv.node.core.execution.serving;

import io.ringkv.model.record.PageKeys;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.script.ScriptTable;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.session.PerPrimaryRequests;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Turns a data request into an operation with a slot and a deadline, or refuses it: because it is invalid, or because
 * this node is overloaded or stopping. A refused request has had no effect.
 */
final class RequestAdmission {

    private static final Reply RESERVED_KEY =
            Reply.error(ErrorCode.BAD_KEY, PageKeys.RESERVED + "; nothing was applied");

    private static final Reply NOT_SPLIT = Reply.error(
            ErrorCode.BAD_ARGUMENT,
            "only MGET, MSET, EXISTS, TOUCH, DEL and UNLINK are split, and only small ones without options in one step; nothing was applied");

    private static final Route SPLIT_WRITE = Route.DEFAULT.with(Route.Scope.PER_PRIMARY);

    private final NodeConfig config;
    private final OperationReplies replies;
    private final ScriptTable scriptTable;
    private final Redirects redirects;
    private boolean admitting = true;

    RequestAdmission(
            NodeConfig config,
            OperationReplies replies,
            ScriptTable scriptTable,
            Redirects redirects) {
        this.config = config;
        this.replies = replies;
        this.scriptTable = scriptTable;
        this.redirects = redirects;
    }

    /** Returns the operation to route; null if the request was refused, and so already has its reply. */
    @Nullable
    Operation admit(
            long now,
            long connection,
            long sequence,
            DataRequest received,
            @Nullable Forwarded forwarded,
            @Nullable Consumer<Reply> onReply) {
        DataRequest request;
        try {
            request = received.action().hasScript()
                    ? received.with(scriptTable.withSources(connection, received.action()))
                    : received;
        } catch (InvalidRequestException e) {
            replies.send(connection, sequence, e.reply());
            return null;
        }
        if ((request.isSplit() || request.isPerPrimary()) && !maySplit(request, forwarded)) {
            replies.send(connection, sequence, NOT_SPLIT);
            return null;
        }

        long timeout = forwarded == null
                ? request.route().timeout().orDefault(config.timing().requestTimeoutNanos())
                : forwarded.timeoutNanos();
        Operation operation = new Operation(
                connection,
                sequence,
                request,
                Operation.keysOf(request),
                now,
                now + Math.min(timeout, Timeout.NANOS_MAX),
                forwarded,
                null,
                null,
                onReply);
        if (!replies.tryAdmit(operation)) {
            return null;
        }
        if (!admitting) {
            redirects.refuseWhileStopping(operation);
            return null;
        }
        Operation scoped = withScope(operation);
        Reply refusal = scoped == null ? OperationReplies.CROSS_SLOT : refusalOf(request);
        if (refusal != null) {
            replies.complete(operation, refusal);
            return null;
        }
        if (replies.inFlight() > config.bounds().openOperationsMax()) {
            replies.overloaded(
                    operation,
                    "too many requests are in flight on this node; nothing was applied. Slow down and try again",
                    "50ms");
            return null;
        }
        return scoped;
    }

    /** Decides whether the operation runs as a cross-slot transaction. Returns null if it would have to, but may not. */
    private @Nullable Operation withScope(Operation operation) {
        DataRequest request = operation.request();
        if (request.isSplit()
                || request.isPerPrimary()
                || request.isRun()
                || request.route().scope() == Route.Scope.LOOKUP
                || request.isCrossSlot() && allowsCrossSlot(operation)) {
            return operation;
        }
        if (request.action().keyCount() == 1 || request.action().isIn(operation.slot())) {
            return request.isCrossSlot()
                    ? operation.with(request.with(Route.Scope.SLOT))
                    : operation;
        }
        if (!allowsCrossSlot(operation)) {
            return null;
        }
        // The attempt of a blocked client first takes its turn in the slot of its source.
        return request.isOfWaiter()
                ? operation
                : operation.with(request.with(Route.Scope.CROSS_SLOT));
    }

    private static @Nullable Reply refusalOf(DataRequest request) {
        return PageKeys.isReserved(request.action().key()) || namesReservedKey(request.action())
                ? RESERVED_KEY
                : null;
    }

    private static boolean maySplit(DataRequest request, @Nullable Forwarded forwarded) {
        if (!(request.action() instanceof CommandAction command)
                || command.args().command().merge() == null) {
            return false;
        }
        return request.isSplit()
                || PerPrimaryRequests.accepts(command.args())
                        && request.isPlain()
                        && (!command.writes()
                                || (forwarded == null
                                        ? request.route().equals(SPLIT_WRITE)
                                        : forwarded.attempt() != null));
    }

    /** A client that follows redirects expects each node to serve only its own slots. */
    private static boolean allowsCrossSlot(Operation operation) {
        return !operation.followsRedirection();
    }

    /** The executor checks the keys of Redis commands. */
    private static boolean namesReservedKey(Action action) {
        if (action instanceof BatchAction batch) {
            return batch.anyPart(part -> !(part instanceof CommandAction)
                    && part.keys().stream().anyMatch(PageKeys::isReserved));
        }
        return action instanceof VerbAction verb && PageKeys.isReserved(verb.target());
    }

    /** Refuses every request from now on. */
    void stop() {
        admitting = false;
    }
}
