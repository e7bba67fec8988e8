package io.ringkv.node.core.write;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.primary.PendingWrite;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.read.ReadConfirmation;
import io.ringkv.node.core.request.Condition;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * Replies to writes that change no value: retries, conflicts, and writes with nothing to do. Such a reply is treated as
 * a read of the state it is based on (rule I4), or is stored under its request id, so that a retry gets the same reply.
 */
final class NoOpWrites {
    private final Writes writes;
    private final RequestIds requestIds;
    private final SlotLog slotLog;
    private final WriteAdmission admission;
    private final ReadConfirmation reads;
    private final OperationReplies replies;

    NoOpWrites(
            Writes writes,
            RequestIds requestIds,
            SlotLog slotLog,
            WriteAdmission admission,
            ReadConfirmation reads,
            OperationReplies replies) {
        this.writes = writes;
        this.requestIds = requestIds;
        this.slotLog = slotLog;
        this.admission = admission;
        this.reads = reads;
        this.replies = replies;
    }

    boolean replyIfDuplicate(
            Operation operation, PrimaryRole role, @Nullable Row previous, RequestId id) {
        StoredRequestId original = requestIds.find(role.slot(), operation.key(), previous, id);
        if (original == null
                || !role.rules().isEnabled(Rule.I1) && original.version().term() != role.term()) {
            return false;
        }
        long sequence =
                original.version().term() == role.term() ? original.version().sequence() : 0;
        Reply replayed = requestIds.replayReply(operation, original, previous);
        if (operation.level() == Operation.Level.ALL) {
            role.addRetried(new PendingWrite(operation, original.version(), sequence, replayed));
        } else {
            reads.add(operation, role, sequence, replayed);
        }
        return true;
    }

    /**
     * Rejects a write whose condition failed. With a request id, the slot also stores the conflicting version, for
     * retries.
     */
    void replyConflict(
            Operation operation, PrimaryRole role, @Nullable Row previous, @Nullable RequestId id) {
        Version conflictingVersion = Condition.currentVersion(previous);
        if (id == null || conflictingVersion == null) {
            replyWithoutWrite(
                    operation,
                    role,
                    previous,
                    id,
                    RequestResult.CONFLICT,
                    Condition.conflict(operation.request(), previous));
        } else if (admission.admitRequestId(operation, role)) {
            Version original = storeConflictingVersion(operation, role, id, conflictingVersion);
            storeResult(operation, role, id, RequestResult.CONFLICT, Condition.conflict(original));
        }
    }

    /**
     * Replies to a write that changes nothing. Without a request id, the reply is treated as a read of the state it is
     * based on (rule I4). With a request id, the result is stored, so that a delayed retry cannot take effect after the
     * reply.
     */
    void replyWithoutWrite(
            Operation operation,
            PrimaryRole role,
            @Nullable Row current,
            @Nullable RequestId id,
            RequestResult result,
            Reply reply) {
        if (id == null && !role.rules().isEnabled(Rule.I4)) {
            replies.complete(operation, reply);
            return;
        }
        if (id == null) {
            reads.add(operation, role, Writes.sequenceToAwait(role, current), reply);
        } else if (admission.admitRequestId(operation, role)) {
            Version conflictingVersion = Condition.currentVersion(current);
            if (result == RequestResult.CONFLICT && conflictingVersion != null) {
                storeConflictingVersion(operation, role, id, conflictingVersion);
            }
            storeResult(operation, role, id, result, reply);
        }
    }

    private void storeResult(
            Operation operation,
            PrimaryRole role,
            RequestId id,
            RequestResult result,
            Reply reply) {
        Version version = new Version(role.term(), role.nextSequence());
        StoredRequestId storedId = new StoredRequestId(id, version, result);
        writes.replicate(
                role,
                operation,
                requestIdRecord(operation.slot(), operation.key(), version, storedId),
                reply);
    }

    /**
     * Stores the version that a request conflicted with, earlier in the slot's log than the request's result. If the
     * primary fails between the two records, a retry finds that version and gets the same reply.
     */
    private Version storeConflictingVersion(
            Operation operation, PrimaryRole role, RequestId id, Version conflictingVersion) {
        StoredRequestId original =
                requestIds.findConflictRow(operation.slot(), operation.key(), id);
        if (original != null) {
            return original.version();
        }
        Version position = new Version(role.term(), role.nextSequence());
        StoredRequestId conflictRow =
                new StoredRequestId(id.ofRefusal(), conflictingVersion, RequestResult.CONFLICT);
        slotLog.append(
                role,
                operation.key(),
                requestIdRecord(operation.slot(), operation.key(), position, conflictRow));
        return conflictingVersion;
    }

    static ReplicatedRecord requestIdRecord(
            int slot, Key ofRequest, Version position, StoredRequestId storedId) {
        byte[] key = ofRequest.bytes();
        Row row = Row.note(slot, key, position);
        return new ReplicatedRecord(slot, position.term(), Version.NONE, false, key, row, storedId);
    }
}
