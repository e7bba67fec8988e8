package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.PendingWrite;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Recognizes the retry of a write by its request id, before the write is evaluated (rule I1). */
final class RequestIdCheck {
    private final RequestIds requestIds;
    private final WriteAdmission admission;
    private final ReadConfirmation reads;
    private final OperationReplies replies;

    RequestIdCheck(
            RequestIds requestIds,
            WriteAdmission admission,
            ReadConfirmation reads,
            OperationReplies replies) {
        this.requestIds = requestIds;
        this.admission = admission;
        this.reads = reads;
        this.replies = replies;
    }

    /**
     * Returns false if the write has got its reply, because its request id is invalid or has been used.
     *
     * @param newest the row of its key
     */
    boolean admit(long now, Operation write, PrimaryRole role, @Nullable Row newest) {
        RequestId id = write.request().id();
        if (id == null) {
            return true;
        }
        Reply refusal =
                requestIds.refusal(write.request(), role.slot().watermarks().floorMs());
        if (refusal == null) {
            if (replayIfDuplicate(now, write, role, newest, id)) {
                return false;
            }
            refusal = requestIds.validateNew(now, id);
        }
        if (refusal != null) {
            replies.complete(write, refusal);
        }
        return refusal == null;
    }

    private boolean replayIfDuplicate(
            long now, Operation write, PrimaryRole role, @Nullable Row newest, RequestId id) {
        StoredRequestId original = requestIds.find(role.slot(), write.key(), newest, id);
        boolean isOfThisTerm = original != null && original.version().term() == role.term();
        if (original == null || !isOfThisTerm && !role.rules().isEnabled(Rule.I1)) {
            return false;
        }
        long sequence = isOfThisTerm ? original.version().sequence() : 0;
        Reply replayed = requestIds.replayReply(write, original, newest);
        // A read that finds no majority is refused, but this write may have been applied.
        if (write.level() == Level.ALL || !admission.canReplicate(now, role)) {
            role.addRetried(new PendingWrite(write, original.version(), sequence, replayed));
        } else {
            reads.add(write, role, sequence, replayed);
        }
        return true;
    }

    /** Whether the write's id is valid and unused, and can be stored after those of the uncommitted results. */
    boolean isNew(long now, Operation write, PrimaryRole role, List<Result> uncommitted) {
        RequestId id = Objects.requireNonNull(write.request().id());
        for (Result earlier : uncommitted) {
            if (id.equals(earlier.operation().request().id())) {
                return false;
            }
        }
        return admission.hasSpaceForIds(role, uncommitted.size() + 1)
                && requestIds.refusal(write.request(), role.slot().watermarks().floorMs()) == null
                && requestIds.validateNew(now, id) == null
                && requestIds.find(role.slot(), write.key(), null, id) == null;
    }
}
