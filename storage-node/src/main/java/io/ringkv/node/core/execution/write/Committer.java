package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.model.record.StoredValue;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.Change;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.ReplyVersions;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PendingWrite;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.request.pending.StoredReply;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Commits what the evaluators have decided for the writes of clients. It admits a write, deduplicates its request id,
 * appends its records, queues its notifications, and has its reply wait for the replicas. A refusal always comes before a
 * version is assigned (rules W3 and W4).
 */
public final class Committer {

    private final SlotLog log;
    private final WriteAdmission admission;
    private final RequestIds requestIds;
    private final ReplyCache replyCache;
    private final UncommittedMessages messages;
    private final InternalWrites internal;
    private final ReadConfirmation reads;
    private final OperationReplies replies;
    private long count;

    Committer(
            SlotLog log,
            WriteAdmission admission,
            RequestIds requestIds,
            ReplyCache replyCache,
            UncommittedMessages messages,
            InternalWrites internal,
            ReadConfirmation reads,
            OperationReplies replies) {
        this.log = log;
        this.admission = admission;
        this.requestIds = requestIds;
        this.replyCache = replyCache;
        this.messages = messages;
        this.internal = internal;
        this.reads = reads;
        this.replies = replies;
    }

    /** Returns the number of writes to which this process has assigned a version. */
    public long count() {
        return count + internal.commits();
    }

    // Before the evaluation

    /** Returns false if the write has been refused, for lack of space or replicas. */
    boolean admit(long now, Operation write, PrimaryRole role) {
        return !admission.refuseIfNotAdmitted(now, write, role);
    }

    /** Whether the operation has a script, which must be told that the store is full. */
    boolean findsStoreFull(Operation operation, PrimaryRole role) {
        return operation.action().hasScript() && !admission.hasSpace(role);
    }

    /** Whether any writes would be admitted as one group. Notifications are derived from the rows that each one replaces. */
    boolean admitsGroup(long now, PrimaryRole role) {
        return messages.keyEvents().isEmpty() && admission.admitsAnyWrite(now, role);
    }

    boolean admitsReadGroup() {
        return replies.canHold(WriteGroups.BYTES_MAX);
    }

    /** Whether an admitted group may write these slots of the consistency group too, which have the same replicas. */
    boolean admitsFurtherSlots(List<SlotBuffer> slots) {
        for (int i = 0; i < slots.size(); i++) {
            if (!admission.hasSpaceForIds(slots.get(i).role())) {
                return false;
            }
        }
        return true;
    }

    /** Whether a group may store the result of this write, after as many others. */
    boolean admitsIdInGroup(long now, Operation write, PrimaryRole role, int earlier) {
        RequestId id = Objects.requireNonNull(write.request().id());
        return admission.hasSpaceForIds(role, earlier + 1)
                && requestIds.refusal(write.request(), role.slot().watermarks().floorMs()) == null
                && requestIds.validateNew(now, id) == null
                && requestIds.find(role.slot(), write.key(), null, id) == null;
    }

    /** Returns false if the write has got its reply, because its request id is invalid or has been used. */
    boolean admitRequestId(
            long now,
            Operation write,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id) {
        Reply refusal =
                requestIds.refusal(write.request(), role.slot().watermarks().floorMs());
        if (refusal == null && id != null) {
            if (replayIfDuplicate(now, write, role, previous, id)) {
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
            long now, Operation write, PrimaryRole role, @Nullable Row previous, RequestId id) {
        StoredRequestId original = requestIds.find(role.slot(), write.key(), previous, id);
        boolean isOfThisTerm = original != null && original.version().term() == role.term();
        if (original == null || !isOfThisTerm && !role.rules().isEnabled(Rule.I1)) {
            return false;
        }
        long sequence = isOfThisTerm ? original.version().sequence() : 0;
        Reply replayed = requestIds.replayReply(write, original, previous);
        // A read that finds no majority is refused, but this write may have been applied.
        if (write.level() == Level.ALL || !admission.canReplicate(now, role)) {
            role.addRetried(new PendingWrite(write, original.version(), sequence, replayed));
        } else {
            reads.add(write, role, sequence, replayed);
        }
        return true;
    }

    // A verb with one key

    void commitChange(
            Operation write,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id,
            Change change,
            long nowMs) {
        if (refuseIfIdsAccumulate(write, role, previous, id, change.expiryMs())) {
            return;
        }
        int slot = write.slot();
        byte[] key = write.key().bytes();
        LogEntry entry = log.newEntry(role);
        Version version = entry.nextVersion();
        InvariantViolation.require(
                previous == null || previous.version().compareTo(version) < 0,
                "a new version is higher than all earlier ones");
        StoredRequestId ownRow = change.effect() == Change.Effect.DELETES
                ? rowForIdOfDelete(write, role, id, version)
                : null;
        Row row = switch (change.effect()) {
            case DELETES -> Row.tombstone(slot, key, version, ownRow == null ? id : null);
            case SETS_EXPIRY ->
                Row.withValue(
                        slot,
                        key,
                        version,
                        id,
                        change.expiryMs(),
                        StoredValue.of(Objects.requireNonNull(previous)));
            default -> Row.put(slot, key, version, id, change.expiryMs(), change.value());
        };
        entry.addReplacing(write.key(), previous, row);
        if (ownRow != null) {
            entry.addNote(write.key(), ownRow);
        }
        if (ownRow != null || entry.records().get(0).storedId() != null) {
            entry.releaseAcknowledgedIds();
        }
        replyOnCommit(entry, write, version, change.replyWithVersion(version));
        log.append(entry, writerOf(write));
        messages.addEvents(write, role, change, Condition.currentVersion(previous) == null, nowMs);
    }

    /**
     * A tombstone with a request id cannot be purged until its session has expired, whereas the id's own row is dropped once
     * it is acknowledged. Returns null if the tombstone has to take the id.
     */
    private @Nullable StoredRequestId rowForIdOfDelete(
            Operation write, PrimaryRole role, @Nullable RequestId id, Version version) {
        return id != null
                        && RequestIds.acknowledgesPromptly(write.request(), id)
                        && admission.hasSpaceForIdOfDelete(role)
                ? new StoredRequestId(id, version, RequestResult.DELETED)
                : null;
    }

    /**
     * Like {@link #commitChange}, for a verb that has read or written pages. Its row gets its request id too, so that a retry
     * is recognized whatever the key holds by then.
     */
    void commitPagedChange(
            Operation write,
            PrimaryRole role,
            @Nullable Row previous,
            CommandEvaluator.Decision decision) {
        RequestId id = write.request().id();
        OperationRows rows = decision.rows();
        if (decision.isRefused() || rows.count() == 0) {
            commitNoChange(
                    write, role, previous, id, RequestResult.CONFLICT, found -> decision.reply());
            return;
        }
        Row result = rows.written().get(0).row();
        if (refuseIfIdsAccumulate(write, role, previous, id, result.expiryMs())) {
            return;
        }
        byte[] key = write.key().bytes();
        LogEntry entry = log.newEntry(role);
        Version version = entry.nextVersion();
        Row row = result.isTombstone()
                ? Row.tombstone(write.slot(), key, version, id)
                : Row.withValue(
                        write.slot(), key, version, id, result.expiryMs(), StoredValue.of(result));
        entry.addRow(write.key(), previous, row);
        Staging staging = decision.staging();
        if (staging == null) {
            rows.takePages().forEach(entry::addPage);
        } else {
            internal.addRows(entry, staging.lastPages());
        }
        replyOnCommit(entry, write, version, decision.reply().with("v", version));
        log.append(entry, writerOf(write));
        messages.addAll(write, role, rows, rows.written());
    }

    private boolean refuseIfIdsAccumulate(
            Operation write,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id,
            long expiryMs) {
        StoredRequestId overwrittenId = previous == null
                ? null
                : requestIds.rowForOverwritten(
                        previous, role.slot().watermarks().floorMs());
        return admission.refuseIfIdsAccumulate(
                write, role, id, overwrittenId, expiryMs != Row.NEVER);
    }

    /** Whether {@link #commitChange} needs the time, which is costly to read for every write. */
    boolean sendsNotifications() {
        return !messages.keyEvents().isEmpty();
    }

    /** Replies to a write whose condition has failed. */
    void commitConflict(
            Operation write,
            VerbAction verb,
            PrimaryRole role,
            @Nullable Row current,
            @Nullable RequestId id) {
        commitNoChange(
                write,
                role,
                current,
                id,
                RequestResult.CONFLICT,
                version -> id == null
                        ? Condition.conflict(verb, current)
                        : Condition.conflict(version));
    }

    /**
     * Replies to a write that changes nothing. Without a request id, the reply is treated as a read of the state it is
     * based on (rule I4). With one, the result is stored, so that a delayed retry cannot take effect after the reply.
     *
     * @param reply returns the reply, given the version that the request has found when it first ran
     */
    void commitNoChange(
            Operation write,
            PrimaryRole role,
            @Nullable Row current,
            @Nullable RequestId id,
            RequestResult result,
            Function<@Nullable Version, Reply> reply) {
        Version found = Condition.currentVersion(current);
        if (id == null && !role.rules().isEnabled(Rule.I4)) {
            replies.complete(write, reply.apply(found));
        } else if (id == null) {
            reads.add(write, role, sequenceToAwait(role, current), reply.apply(found));
        } else if (admission.admitRequestId(write, role)) {
            if (result == RequestResult.CONFLICT && found != null) {
                found = storeConflictingVersion(write, role, id, found);
            }
            LogEntry entry = log.newEntry(role);
            entry.addResult(write.key(), id, result, null);
            entry.releaseAcknowledgedIds();
            replyOnCommit(entry, write, role.newest(), reply.apply(found));
            log.append(entry);
        }
    }

    /**
     * Stores the version that a request conflicted with, earlier in the slot's log than the request's result. If the
     * primary fails between the two entries, a retry finds that version and gets the same reply.
     */
    private Version storeConflictingVersion(
            Operation write, PrimaryRole role, RequestId id, Version version) {
        StoredRequestId original = requestIds.findConflictRow(write.slot(), write.key(), id);
        if (original != null) {
            return original.version();
        }
        LogEntry entry = log.newEntry(role);
        entry.addNote(
                write.key(), new StoredRequestId(id.ofRefusal(), version, RequestResult.CONFLICT));
        log.append(entry);
        return version;
    }

    /** Returns the sequence that must be committed before a reply based on this row may be sent. */
    public static long sequenceToAwait(PrimaryRole role, @Nullable Row row) {
        return row != null && row.term() == role.term() ? row.sequence() : 0;
    }

    // Redis commands, scripts and batches

    /** Writes the rows of an operation and the row of its request id atomically (rules G1 and G2). */
    void commitDecision(Operation write, PrimaryRole role, CommandEvaluator.Decision decision) {
        RequestId id = role.rules().isEnabled(Rule.G5) ? write.request().id() : null;
        OperationRows rows = decision.rows();
        boolean isDiscarded = decision.isRefused() && role.rules().isEnabled(Rule.G2);
        boolean writesOthers = !isDiscarded && SlotBuffer.isAnyWritten(decision.others());
        LogEnd read = new LogEnd(
                role, isDiscarded ? deleteExpired(role, rows) : rows.highestSequenceRead());
        read = writesOthers ? read : finishReads(read, decision.others());
        List<OperationRows.Written> written = isDiscarded ? List.of() : rows.written();
        boolean publishes = !decision.isRefused() && rows.messages().hasPublished();
        if (id != null && !admission.admitRequestId(write, role)
                || admission.refuseIfCannotStore(write, role, written, rows)
                || !isDiscarded
                        && decision.staging() == null
                        && admission.refuseIfScriptNeedsSpace(write, role, rows::needsSpace)
                || writesOthers && refuseIfCannotStore(write, decision.others())
                || publishes && messages.refuseIfCannotHold(write, rows.messages())) {
            return;
        }
        if (written.isEmpty() && id == null && !publishes && !writesOthers) {
            reads.add(
                    write,
                    read.role(),
                    role.rules().isEnabled(Rule.G4) ? read.sequence() : 0,
                    decision.reply());
            return;
        }
        Staging staging = decision.staging();
        Reply reply =
                staging == null ? decision.reply() : replyAfter(staging, write, role, decision);
        byte[] storedReply = id == null ? null : StoredReply.encodeIfShort(write.request(), reply);
        if (id != null && storedReply == null) {
            replies.complete(write, StoredReply.TOO_LONG);
            return;
        }
        LogEntry entry = log.newEntry(role);
        if (staging != null) {
            internal.addRows(entry, staging.lastEntry());
        } else if (!written.isEmpty()) {
            entry.addAll(written, rows.takePages());
        }
        if (id != null) {
            entry.addResult(write.key(), id, RequestResult.REPLIED, storedReply);
            entry.releaseAcknowledgedIds();
        } else if (written.isEmpty()) {
            // A script that only publishes, or writes only other slots, needs a log position
            // too, which tells whether it has happened.
            entry.addNote(write.key(), null);
        }
        replyOnCommit(entry, write, role.newest(), reply);
        if (writesOthers) {
            log.atomically(() -> appendToGroup(write, entry, rows, decision.others()));
        } else {
            log.append(entry, writerOf(write, rows));
        }
        if (!decision.isRefused()) {
            messages.addAll(write, role, rows, written);
        }
    }

    private boolean refuseIfCannotStore(Operation write, List<SlotBuffer> slots) {
        for (SlotBuffer slot : slots) {
            OperationRows rows = slot.rows();
            if (rows.count() > 0
                    && (admission.refuseIfCannotStore(write, slot.role(), rows.written(), rows)
                            || admission.refuseIfScriptNeedsSpace(
                                    write, slot.role(), rows::needsSpace))) {
                return true;
            }
        }
        return false;
    }

    /** The entry with the reply comes last, so its commit implies that of the others. Split reads must see a transaction (rule X10). */
    private void appendToGroup(
            Operation write, LogEntry withReply, OperationRows first, List<SlotBuffer> others) {
        for (SlotBuffer other : others) {
            OperationRows rows = other.rows();
            if (rows.count() > 0) {
                List<OperationRows.Written> written = rows.written();
                LogEntry entry = log.newEntry(other.role());
                entry.addAll(written, rows.takePages());
                log.append(entry, writerOf(write, rows));
                other.role().markCommit();
                messages.addAll(write, other.role(), rows, written);
            }
        }
        log.append(withReply, writerOf(write, first));
        withReply.role().markCommit();
    }

    /**
     * Deletes the expired values that an operation has read in further slots, and returns what must be committed before its
     * reply. The consistency group commits in the order of its writes, so the slot that was written last stands for all.
     */
    private LogEnd finishReads(LogEnd first, List<SlotBuffer> others) {
        LogEnd awaited = first;
        for (int i = 0; i < others.size(); i++) {
            PrimaryRole role = others.get(i).role();
            if (deleteExpired(role, others.get(i).rows()) > role.committed()) {
                awaited = LogEnd.of(role.wasWrittenAfter(awaited.role()) ? role : awaited.role());
            }
        }
        return awaited;
    }

    /** The staged pages have taken the versions that the reply names. Those of deferred rows are not known yet. */
    private static Reply replyAfter(
            Staging staging,
            Operation write,
            PrimaryRole role,
            CommandEvaluator.Decision decision) {
        long read = decision.rows().position().lastSequence();
        return ReplyVersions.correct(write.request(), decision.reply(), (slot, version) -> {
            if (version.term() != role.term() || version.sequence() <= read) {
                return version;
            }
            return staging.defersRows()
                    ? Version.NONE
                    : new Version(role.term(), version.sequence() - read + role.lastSequence());
        });
    }

    /** Commits writes that were evaluated together. There is one result for each of the first ones. */
    void commitGroup(
            List<Operation> writes,
            PrimaryRole role,
            OperationRows rows,
            List<SlotBuffer> others,
            List<Reply> results) {
        internal.countExpirations(rows);
        others.forEach(other -> internal.countExpirations(other.rows()));
        boolean writesOthers = SlotBuffer.isAnyWritten(others);
        boolean hasIds = writes.get(0).request().id() != null;
        if (rows.count() == 0 && !writesOthers && !hasIds) {
            LogEnd read = finishReads(new LogEnd(role, rows.highestSequenceRead()), others);
            for (int i = 0; i < results.size(); i++) {
                reads.add(writes.get(i), read.role(), read.sequence(), results.get(i));
            }
            return;
        }
        LogEntry entry = log.newEntry(role);
        entry.addAll(rows.written(), rows.takePages());
        if (hasIds) {
            addResults(entry, writes, results);
        } else if (rows.count() == 0) {
            entry.addNote(writes.get(0).key(), null);
        }
        Version last = role.newest();
        for (int i = 0; i < results.size(); i++) {
            replyOnCommit(entry, writes.get(i), last, results.get(i));
        }
        if (writesOthers) {
            log.atomically(() -> appendToGroup(writes.get(0), entry, rows, others));
        } else {
            log.append(entry);
        }
    }

    private static void addResults(LogEntry entry, List<Operation> writes, List<Reply> results) {
        for (int i = 0; i < results.size(); i++) {
            DataRequest request = writes.get(i).request();
            entry.addResult(
                    writes.get(i).key(),
                    Objects.requireNonNull(request.id()),
                    RequestResult.REPLIED,
                    StoredReply.encode(request, results.get(i)));
            entry.releaseAcknowledgedIds();
        }
    }

    /** Replies to a read once the deletion of the expired values that it has found is committed. */
    void commitRead(
            Operation read, PrimaryRole role, CommandEvaluator.Decision decision, Reply reply) {
        LogEnd awaited = finishReads(
                new LogEnd(role, deleteExpired(role, decision.rows())), decision.others());
        reads.add(read, awaited.role(), awaited.sequence(), reply);
    }

    /**
     * Deletes the expired values that an operation has read, even though the operation itself writes nothing (rule G6).
     * Returns the sequence that must be committed before its reply is sent.
     */
    private long deleteExpired(PrimaryRole role, OperationRows rows) {
        Map<Key, Row> expired = rows.expired();
        expired.forEach((key, row) -> {
            // A flush is in the log already, and one read may find very many of its keys.
            if (!row.isFlushed()) {
                internal.expire(role, key, row, rows.nowMs());
            }
        });
        return expired.isEmpty() ? rows.highestSequenceRead() : role.lastSequence();
    }

    /** Deletes one of the expired values that an operation has read, ahead of its commit. */
    void expireEarly(PrimaryRole role, OperationRows rows, Map.Entry<Key, Row> expired) {
        internal.expire(role, expired.getKey(), expired.getValue(), rows.nowMs());
        rows.forget(expired.getKey());
    }

    /** Appends the next pages of a large operation. Returns false if the operation was refused instead. */
    boolean stage(Operation write, PrimaryRole role, Staging staging) {
        if (admission.refuseIfNoSpace(write, role)
                || admission.refuseIfScriptNeedsSpace(write, role, staging::needsSpace)
                || admission.refuseIfReserveIsLow(write)) {
            return false;
        }
        log.appendPages(role, staging.next());
        return true;
    }

    private static long writerOf(Operation write) {
        return write.request().origin().writer();
    }

    /** The writer does not know of the expiries that it has come across. */
    private static long writerOf(Operation write, OperationRows rows) {
        return writerOf(write) == 0 || !rows.expired().isEmpty() ? 0 : writerOf(write);
    }

    /** Has the reply sent once enough replicas have the entry, which must have all its records. */
    private void replyOnCommit(LogEntry entry, Operation write, Version version, Reply reply) {
        count += write.action() instanceof RunAction run ? run.writeCount() : 1;
        Attempt attempt = write.attempt();
        if (attempt != null) {
            replyCache.addLogged(attempt, write.slot(), write.request().isOrdered(), reply, entry);
        }
        replies.traces().assigned(write, version);
        entry.role().add(new PendingWrite(write, version, entry.role().lastSequence(), reply));
    }
}
