package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.ReplyVersions;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The result of evaluating one operation.
 *
 * @param rows the operation's writes in its first slot; all writes are discarded if the reply is not OK
 * @param chunks the reply to a read that is too long for one message; otherwise empty
 * @param staging null if the writes are one log entry
 * @param others the further slots that an operation of the consistency group has used
 */
record Decision(
        OperationRows rows,
        Reply reply,
        List<byte[]> chunks,
        @Nullable Staging staging,
        List<SlotBuffer> others) {
    Decision(OperationRows rows, Reply reply) {
        this(rows, reply, List.of(), null, List.of());
    }

    Decision(PrimaryStore store, Reply reply) {
        this(store.firstBuffer().rows, reply, List.of(), null, store.others());
    }

    /** Divides the writes of an evaluation in the background into log entries. */
    Decision staged(Action action) {
        if (isRefused() || !action.writes()) {
            return this;
        }
        // Deferred rows are copied into pages.
        rows.limits().memory().require(rows.count() > 1 ? rows.bytes() : 0);
        Staging.Deferral deferral = ReplyVersions.areReportedFor(action)
                ? Staging.Deferral.IF_NEEDED
                : Staging.Deferral.IF_LARGE;
        return new Decision(rows, reply, chunks, Staging.of(rows, deferral), others);
    }

    /** Whether the operation has to run as a cross-slot transaction instead. */
    boolean hasLeftSlot() {
        return reply.isError(ErrorCode.CROSS_SLOT);
    }

    boolean isRefused() {
        return !reply.isOk();
    }
}
