package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Consecutive requests of one connection that run in a single cross-slot transaction, because their slots are spread. */
record PipelineBatch(List<Operation> operations) {
    /** A transaction needs two syncs and about three times the CPU, so it must save many round trips. */
    private static final int SLOT_CHANGES_MIN = 32;

    private static final int REQUESTS_MAX = 256;
    private static final int KEYS_MAX = 1_024;
    private static final int BYTES_MAX = 256 << 10;

    /** Removes the first requests of the queue; returns null if they are better sent one by one. */
    static @Nullable PipelineBatch takeFrom(Deque<Operation> waiting) {
        if (waiting.size() < SLOT_CHANGES_MIN) {
            return null;
        }
        List<Operation> taken = new ArrayList<>();
        int slotChanges = 0;
        long keys = 0;
        long bytes = 0;
        for (Operation next : waiting) {
            keys += next.action().keyCount();
            bytes += next.action().bytes();
            if (!accepts(next)
                    || taken.size() == REQUESTS_MAX
                    || keys > KEYS_MAX
                    || bytes > BYTES_MAX) {
                break;
            }
            slotChanges +=
                    taken.isEmpty() || taken.get(taken.size() - 1).slot() != next.slot() ? 1 : 0;
            taken.add(next);
        }
        if (slotChanges < SLOT_CHANGES_MIN) {
            return null;
        }
        taken.forEach(each -> waiting.remove());
        return new PipelineBatch(taken);
    }

    /** The transaction has no options for its parts, and knows nothing of their earlier attempts. */
    private static boolean accepts(Operation operation) {
        DataRequest request = operation.request();
        return request.isOrdered()
                && request.with(Route.Scope.SLOT).isPlain()
                && operation.touchesKeys()
                && !request.route().timeout().isExplicit()
                && !request.route().knowsPlacement();
    }

    /** Returns the transaction, which has the timeout of the first request. */
    Operation toOperation(Consumer<Reply> onReply) {
        BatchAction batch = new BatchAction(
                operations.stream().map(Operation::action).toList(), BatchAction.Mode.PIPELINE);
        Operation first = operations.get(0);
        return first.with(first.request().with(batch).with(Route.Scope.CROSS_SLOT))
                .replyingTo(onReply);
    }

    /** Gives each request its reply. Returns false if the transaction was refused, and so has applied nothing. */
    boolean tryComplete(Reply reply, OperationReplies replies) {
        if (!reply.isOk() && reply.errorClass() != ErrorClass.UNKNOWN) {
            return false;
        }
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            if (reply.isOk()) {
                Reply own = new Reply(null, List.of(), reply.items().get(i).line());
                String acks = reply.field("acks");
                replies.complete(
                        operation,
                        operation.isWrite() && own.isOk() && acks != null
                                ? own.with("acks", acks)
                                : own);
            } else {
                // A read never ends UNKNOWN (rule Q2).
                replies.complete(operation, operation.isWrite() ? reply : ReplyCache.OVERTAKEN);
            }
        }
        return true;
    }
}
