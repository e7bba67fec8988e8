package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.execution.script.ScriptTable;
import io.ringkv.node.core.request.forward.Forwarded;
import io.ringkv.node.core.request.forward.RoutingOptions;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.PerPrimaryRequests;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.function.Consumer;

/**
 * Turns a data request into an operation with a slot and a deadline, or refuses it: because it is invalid, or because
 * this node is overloaded or stopping. A refused request has had no effect.
 */
final class RequestAdmission {

    private static final Reply RESERVED_KEY =
            Reply.error(ErrorCode.BAD_KEY, PageKeys.RESERVED + "; nothing was applied");

    private static final Reply NOT_PER_PRIMARY = Reply.error(
            ErrorCode.BAD_ARGUMENT,
            Option.PER_PRIMARY
                    + " is only for a small MGET or MSET without other options; nothing was applied");

    private final NodeConfig config;
    private final DurableView views;
    private final OperationReplies replies;
    private final ScriptTable scriptTable;
    private final Redirects redirects;
    private boolean admitting = true;

    RequestAdmission(
            NodeConfig config,
            DurableView views,
            OperationReplies replies,
            ScriptTable scriptTable,
            Redirects redirects) {
        this.config = config;
        this.views = views;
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
            Request received,
            @Nullable Forwarded forwarded,
            @Nullable Consumer<Reply> whole) {
        Request request;
        try {
            request = Operation.isBuffered(received)
                    ? scriptTable.withSources(
                            connection,
                            CallRequests.resolve(received, config.bounds().limits()),
                            views.view().format())
                    : received;
        } catch (IllegalArgumentException e) {
            replies.send(
                    connection,
                    sequence,
                    Reply.error(ErrorCode.BAD_ARGUMENT, e.getMessage() + "; nothing was applied"));
            return null;
        } catch (RespException e) {
            replies.send(connection, sequence, Reply.error(ErrorCode.COMMAND_FAILED, e.error()));
            return null;
        }
        if (request.has(Option.PER_PRIMARY) && !isPerPrimaryRead(request, forwarded != null)) {
            replies.send(connection, sequence, NOT_PER_PRIMARY);
            return null;
        }
        int slot = request.slot();
        if (request.has(Option.CROSS_SLOT) && !allowsCrossSlot(request)) {
            request = request.toBuilder().without(Option.CROSS_SLOT).build();
        }
        long timeout = Math.min(
                forwarded == null
                        ? request.nanosOption(Option.TIMEOUT, defaultTimeoutNanos(request))
                        : forwarded.timeoutNanos(),
                NodeTiming.REQUEST_NANOS_MAX);
        String level = request.option(Option.LEVEL);
        Operation operation = new Operation(
                connection,
                sequence,
                request,
                slot,
                new Key(slot, request.key()),
                level == null
                        ? Operation.Level.QUORUM
                        : Operation.Level.valueOf(level.toUpperCase(Locale.ROOT)),
                now,
                now + timeout,
                forwarded,
                null,
                null,
                whole);
        if (!replies.tryAdmit(operation)) {
            return null;
        }
        if (!admitting) {
            redirects.refuseWhileStopping(operation);
            return null;
        }
        if (Operation.isBuffered(request)
                && request.keyCount() > 1
                && !request.has(Option.CROSS_SLOT)
                && !request.has(Option.PER_PRIMARY)
                && !request.isIn(slot)) {
            if (!allowsCrossSlot(request)) {
                replies.complete(operation, OperationReplies.CROSS_SLOT);
                return null;
            }
            // The attempt of a blocked client first takes its turn in the slot of its source.
            if (!request.has(Option.WAITER)) {
                operation = operation.with(
                        request.toBuilder().option(Option.CROSS_SLOT).build());
            }
        }
        Reply refusal = namesReservedKey(request) ? RESERVED_KEY : formatError(request);
        if (refusal != null) {
            // The requests per slot may be allowed, or else they get the error.
            replies.complete(
                    operation, request.has(Option.PER_PRIMARY) ? Reply.conflict() : refusal);
            return null;
        }
        if (replies.inFlight() > config.bounds().openOperationsMax()) {
            replies.overloaded(
                    operation,
                    "too many requests are in flight on this node; nothing was applied. Slow down and try again",
                    "50ms");
            return null;
        }
        return operation;
    }

    private static boolean isPerPrimaryRead(Request request, boolean isForwarded) {
        return request.invocation() instanceof Args args
                && PerPrimaryRequests.isRead(args)
                && RoutingOptions.areAllOf(request)
                && (isForwarded || !request.has(Option.LAST_COMMIT));
    }

    private long defaultTimeoutNanos(Request request) {
        return DefaultTimeout.factorFor(request) * config.timing().requestTimeoutNanos();
    }

    /** Returns the error for a request that needs a newer format than the cluster has enabled; otherwise null. */
    @Nullable
    Reply formatError(Request request) {
        int format = views.view().format();
        return Formats.neededBy(request) > format && views.accepting()
                        || !NameLengths.areAllowed(format, request)
                ? OperationReplies.UNSUPPORTED_FORMAT
                : null;
    }

    /** A client that follows redirects expects each node to serve only its own slots. */
    private boolean allowsCrossSlot(Request request) {
        return (!request.has(Option.FORWARDED) || request.has(Option.EPOCH))
                && (!views.accepting() || views.view().format() >= Formats.TRANSACTIONS);
    }

    private static boolean namesReservedKey(Request request) {
        // The executor checks the keys of Redis commands.
        return PageKeys.isReserved(request.key())
                || request.verb() != Verb.CALL
                        && Operation.isBuffered(request)
                        && hasReservedArgument(request);
    }

    private static boolean hasReservedArgument(Request request) {
        return request.parts().isEmpty()
                ? request.invocation() == null
                        && request.arguments().stream().anyMatch(PageKeys::isReserved)
                : request.parts().stream().anyMatch(RequestAdmission::hasReservedArgument);
    }

    /** Refuses every request from now on. */
    void stop() {
        admitting = false;
    }
}
