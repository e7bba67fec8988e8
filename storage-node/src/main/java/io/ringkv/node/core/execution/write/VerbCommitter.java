package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.append.InternalWrites;
import io.ringkv.node.core.execution.append.LogEntry;
import io.ringkv.node.core.execution.append.SlotLog;
import io.ringkv.node.core.execution.append.UncommittedMessages;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.execution.buffer.VerbExecutor;
import io.ringkv.node.core.execution.buffer.WatchPosition;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Commits a verb of the text protocol that has one key. Its request id is stored in the row that it writes, and a retry gets a reply that is derived from
 * that row. So unlike a command, it needs no row for its id while that is the newest.
 */
final class VerbCommitter {
    private final Rows rows;
    private final SlotLog log;
    private final Committer committer;
    private final WriteAdmission admission;
    private final RequestIds requestIds;
    private final UncommittedMessages messages;
    private final InternalWrites internal;
    private final WatchedSlots watched;
    private final ReadConfirmation reads;
    private final OperationReplies replies;

    VerbCommitter(Rows rows, WritePath writes, ReadConfirmation reads, OperationReplies replies) {
        this.rows = rows;
        this.log = writes.log;
        this.committer = writes.committer;
        this.admission = writes.admission;
        this.requestIds = writes.requestIds;
        this.messages = writes.messages;
        this.internal = writes.internal;
        this.watched = writes.watched;
        this.reads = reads;
        this.replies = replies;
    }

    /** Whether the row of the operation's key must be read before its evaluation. It may have the request id. */
    static boolean needsRow(Operation operation) {
        return operation.isWrite()
                ? operation.action().isSingleRow() || operation.request().id() != null
                : operation.verb() == Verb.WATCH;
    }

    /** The row has its value only if the verb needs that. */
    @Nullable
    Row newestRow(Operation operation) {
        if (!(operation.action() instanceof VerbAction verb)) {
            return rows.find(operation.key(), Rows.Need.METADATA);
        }
        return verb.verb() == Verb.PUT && !verb.options().readsOldValue()
                ? rows.peekWithoutValue(operation.key())
                : rows.find(
                        operation.key(),
                        VerbExecutor.needsValue(verb) ? Rows.Need.VALUE : Rows.Need.METADATA);
    }

    /** Records an expiry first (rule D3), so that the evaluation writes only what the verb has changed. Returns the row after that. */
    @Nullable
    Row prepare(Operation operation, PrimaryRole role, @Nullable Row newest, long nowMs) {
        Row row = newest != null && newest.hasUnrecordedExpiryAt(nowMs)
                ? internal.expire(role, operation.key(), newest, nowMs)
                : newest;
        if (operation.verb() == Verb.WATCH
                && WatchPosition.of(operation.action()) == null
                && (row == null || !row.holdsKey())) {
            watched.add(role);
        }
        return row;
    }

    void commit(Operation write, PrimaryRole role, Decision decision) {
        OperationRows buffer = decision.rows();
        if (decision.isRefused() || buffer.count() == 0) {
            commitNoChange(write, role, decision.reply());
            return;
        }
        List<? extends OperationRows.Written> written = buffer.written();
        Row previous = written.get(0).before();
        Row row = written.get(0).row();
        RequestId id = write.request().id();
        StoredRequestId overwrittenId = previous == null
                ? null
                : requestIds.rowForOverwritten(
                        previous, role.slot().watermarks().floorMs());
        if (admission.refuseIfIdsAccumulate(
                write, role, id, overwrittenId, row.expiryMs() != Row.NEVER)) {
            return;
        }
        LogEntry entry = log.newEntry(role);
        entry.beginPart(role, write.request().origin().writer());
        Version version = entry.nextVersion();
        InvariantViolation.require(
                previous == null || previous.version().compareTo(version) < 0,
                "a new version is higher than all earlier ones");
        byte[] key = write.key().bytes();
        Staging staging = decision.staging();
        Reply reply = decision.reply();
        if (version.sequence() != row.sequence()) {
            // Staged pages have taken the version that the evaluation has given the row.
            row = row.withVersion(write.slot(), key, version);
            reply = reply.with("v", version);
        }
        StoredRequestId ownRow = row.isTombstone() ? rowForIdOfDelete(write, role, version) : null;
        if (row.isTombstone() && id != null && ownRow == null) {
            row = Row.tombstone(write.slot(), key, version, id);
        }
        entry.addRow(write.key(), previous, row);
        if (staging == null) {
            entry.addPages(buffer.takePages());
        } else {
            internal.addRows(entry, staging.lastPages());
        }
        if (ownRow != null) {
            entry.addNote(write.key(), ownRow);
        }
        if (ownRow != null || overwrittenId != null) {
            entry.releaseAcknowledgedIds();
        }
        committer.replyOnCommit(entry, write, version, reply);
        log.append(entry);
        messages.addAll(write, role, buffer, written);
    }

    /**
     * A tombstone with a request id cannot be purged until its session has expired, whereas the id's own row is dropped once
     * it is acknowledged. Returns null if the tombstone has to take the id.
     */
    private @Nullable StoredRequestId rowForIdOfDelete(
            Operation write, PrimaryRole role, Version version) {
        RequestId id = write.request().id();
        return id != null
                        && RequestIds.acknowledgesPromptly(write.request(), id)
                        && admission.hasSpaceForIdOfDelete(role)
                ? new StoredRequestId(id, version, RequestResult.DELETED)
                : null;
    }

    /**
     * Without a request id, the reply is treated as a read of the state that it is based on (rule I4). With one, the result is stored, so that a
     * delayed retry cannot take effect after the reply.
     */
    private void commitNoChange(Operation write, PrimaryRole role, Reply reply) {
        Row current = rows.peekWithoutValue(write.key());
        RequestId id = write.request().id();
        if (id == null && !role.rules().isEnabled(Rule.I4)) {
            replies.complete(write, reply);
        } else if (id == null) {
            reads.add(write, role, role.sequenceToAwait(current), reply);
        } else if (admission.admitRequestId(write, role)) {
            boolean isConflict = reply.status() == Status.CONFLICT;
            RequestResult result = write.verb() == Verb.DELETE && reply.isOk()
                    ? RequestResult.NOTHING_TO_DELETE
                    : RequestResult.CONFLICT;
            Version found = Condition.currentVersion(current);
            if (result == RequestResult.CONFLICT && found != null) {
                found = storeConflictingVersion(write, role, id, found);
            }
            LogEntry entry = log.newEntry(role);
            entry.addResult(write.key(), id, result, null);
            entry.releaseAcknowledgedIds();
            // A retry could not repeat the value that a conflict may show.
            committer.replyOnCommit(
                    entry, write, role.newest(), isConflict ? Condition.conflict(found) : reply);
            log.append(entry);
        }
    }

    /**
     * Stores the version that a request conflicted with, earlier in the slot's log than the request's result. If the
     * primary fails between the two entries, a retry finds that version and gets the same reply.
     */
    private Version storeConflictingVersion(
            Operation write, PrimaryRole role, RequestId id, Version version) {
        StoredRequestId original = requestIds.findConflictRow(write.key(), id);
        if (original != null) {
            return original.version();
        }
        LogEntry entry = log.newEntry(role);
        entry.addNote(
                write.key(), new StoredRequestId(id.ofRefusal(), version, RequestResult.CONFLICT));
        log.append(entry);
        return version;
    }
}
