package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.append.InternalWrites;
import io.ringkv.node.core.execution.append.LogEntry;
import io.ringkv.node.core.execution.append.SlotLog;
import io.ringkv.node.core.execution.append.UncommittedMessages;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.ReplyVersions;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PendingWrite;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.StoredReply;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.RunAction;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Commits what has been evaluated: appends its records, queues its notifications, and has its replies wait for the replicas. A refusal always
 * comes before a version is assigned (rules W3 and W4).
 */
public final class Committer {

    private final SlotLog log;
    private final WriteAdmission admission;
    private final ReplyCache replyCache;
    private final UncommittedMessages messages;
    private final InternalWrites internal;
    private final ReadConfirmation reads;
    private final OperationReplies replies;
    private long count;

    Committer(
            SlotLog log,
            WriteAdmission admission,
            ReplyCache replyCache,
            UncommittedMessages messages,
            InternalWrites internal,
            ReadConfirmation reads,
            OperationReplies replies) {
        this.log = log;
        this.admission = admission;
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

    /** Commits one write, unless its result is refused. */
    void commitWrite(Operation write, PrimaryRole role, Decision decision) {
        boolean isDiscarded = decision.isRefused() && role.rules().isEnabled(Rule.G2);
        boolean hasId = idOf(write, role) != null;
        if (hasId && !admission.admitRequestId(write, role)
                || !isDiscarded && refuseResult(write, role, decision)) {
            return;
        }
        Staging staging = decision.staging();
        Reply reply =
                staging == null ? decision.reply() : replyAfter(staging, write, role, decision);
        Result result = new Result(write, reply);
        if (hasId && result.storedReply() == null) {
            replies.complete(write, StoredReply.TOO_LONG);
        } else if (isDiscarded) {
            commitDiscarded(result, role, decision);
        } else {
            append(List.of(result), role, decision);
        }
    }

    /** Commits writes that have shared an evaluation, and that nothing can refuse. */
    void commitShared(List<Result> results, PrimaryStore store) {
        append(results, store.firstBuffer().role, new Decision(store, Reply.ok()));
    }

    private boolean refuseResult(Operation write, PrimaryRole role, Decision decision) {
        OperationRows rows = decision.rows();
        if (admission.refuseIfCannotStore(write, role, rows)
                || decision.staging() == null
                        && admission.refuseIfScriptNeedsSpace(write, role, rows::needsSpace)) {
            return true;
        }
        for (SlotBuffer other : decision.others()) {
            if (other.rows.count() > 0
                    && (admission.refuseIfCannotStore(write, other.role, other.rows)
                            || admission.refuseIfScriptNeedsSpace(
                                    write, other.role, other.rows::needsSpace))) {
                return true;
            }
        }
        return publishes(decision) && messages.refuseIfCannotHold(write, rows.messages());
    }

    private static boolean publishes(Decision decision) {
        OperationRows rows = decision.rows();
        return !decision.isRefused()
                && rows.mayHaveMessages()
                && rows.messages().hasPublished();
    }

    /** Only the expiries that the write has found take effect (rule G2), and its request id. */
    private void commitDiscarded(Result result, PrimaryRole role, Decision decision) {
        Operation write = result.operation();
        LogEnd read = finishReads(role, decision);

        if (idOf(write, role) == null) {
            replyAsRead(result, read);
            return;
        }
        LogEntry entry = log.newEntry(role);
        addStoredReply(entry, result);
        replyOnCommit(entry, write, role.newest(), result.reply());
        log.append(entry);
    }

    /** Writes the rows of all slots, the request ids and the cached replies atomically (rules G1 and S1). */
    private void append(List<Result> results, PrimaryRole role, Decision decision) {
        Operation first = results.get(0).operation();
        OperationRows rows = decision.rows();
        boolean writesOthers = SlotBuffer.isAnyWritten(decision.others());
        boolean hasIds = idOf(first, role) != null;
        if (rows.count() == 0 && !writesOthers && !hasIds && !publishes(decision)) {
            LogEnd read = finishReads(role, decision);
            results.forEach(result -> replyAsRead(result, read));
            return;
        }
        LogEntry entry = log.newEntry(role);
        addOtherSlots(entry, first, decision.others());
        // The part with the replies comes last, so its commit implies that of the others.
        entry.beginPart(role, writerOf(first, rows));
        List<? extends OperationRows.Written> written = rows.written();
        internal.countExpirations(rows);
        if (decision.staging() != null) {
            internal.addRows(entry, decision.staging().lastEntry());
        } else if (!written.isEmpty()) {
            entry.addAll(written, rows.takePages());
        }
        if (hasIds) {
            results.forEach(result -> addStoredReply(entry, result));
        } else if (written.isEmpty()) {
            // An operation that only publishes, or writes only other slots, needs a log position
            // too, which tells whether it has happened.
            entry.addNote(first.key(), null);
        }
        Version last = role.newest();
        for (int i = 0; i < results.size(); i++) {
            replyOnCommit(
                    entry, results.get(i).operation(), last, results.get(i).reply());
        }
        log.append(entry);
        if (writesOthers) {
            role.markCommit();
        }
        if (!decision.isRefused()) {
            messages.addAll(first, role, rows, written);
        }
    }

    private static void addStoredReply(LogEntry entry, Result result) {

        entry.addResult(
                result.operation().key(),
                Objects.requireNonNull(result.operation().request().id()),
                RequestResult.REPLIED,
                result.storedReply());
        entry.releaseAcknowledgedIds();
    }

    /** Marks a commit in each slot, because split reads must see a transaction (rule X10). */
    private void addOtherSlots(LogEntry entry, Operation write, List<SlotBuffer> others) {
        for (int i = 0; i < others.size(); i++) {
            PrimaryRole role = others.get(i).role;
            OperationRows rows = others.get(i).rows;
            if (rows.count() > 0) {
                internal.countExpirations(rows);
                entry.beginPart(role, writerOf(write, rows));
                entry.addAll(rows.written(), rows.takePages());
                role.markCommit();
                messages.addAll(write, role, rows, rows.written());
            }
        }
    }

    /** Replies to a read once all that it has seen is committed. */
    void commitRead(Operation read, PrimaryRole role, Decision decision, Reply reply) {
        LogEnd awaited = finishReads(role, decision);
        reads.add(read, awaited.role(), awaited.sequence(), reply);
    }

    /** Replies to a read that has seen only committed rows. */
    void commitUnbufferedRead(Operation read, PrimaryRole role, Reply reply) {
        reads.add(read, role, 0, reply);
    }

    private void replyAsRead(Result result, LogEnd read) {
        boolean waits = read.role().rules().isEnabled(Rule.G4);
        reads.add(result.operation(), read.role(), waits ? read.sequence() : 0, result.reply());
    }

    /**
     * Deletes the expired values that an operation has read, and returns what must be committed before its
     * reply. The consistency group commits in the order of its writes, so the slot that was written last stands for all.
     */
    private LogEnd finishReads(PrimaryRole first, Decision decision) {
        LogEnd awaited = new LogEnd(first, deleteExpired(first, decision.rows()));
        List<SlotBuffer> others = decision.others();
        for (int i = 0; i < others.size(); i++) {
            PrimaryRole role = others.get(i).role;
            if (deleteExpired(role, others.get(i).rows) > role.committed()) {
                awaited = LogEnd.of(role.wasWrittenAfter(awaited.role()) ? role : awaited.role());
            }
        }
        return awaited;
    }

    /** The staged pages have taken the versions that the reply names. Those of deferred rows are not known yet. */
    private static Reply replyAfter(
            Staging staging, Operation write, PrimaryRole role, Decision decision) {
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

    /**
     * Deletes the expired values that an operation has read, even though the operation itself writes nothing (rule G6).
     * Returns the sequence that must be committed before its reply is sent.
     */
    long deleteExpired(PrimaryRole role, OperationRows rows) {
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

    private static @Nullable RequestId idOf(Operation write, PrimaryRole role) {
        RequestId id = write.request().id();
        return id != null && role.rules().isEnabled(Rule.G5) ? id : null;
    }

    /** The writer does not know of the expiries that it has come across. */
    private static long writerOf(Operation write, OperationRows rows) {
        long writer = write.request().origin().writer();
        return writer == 0 || !rows.expired().isEmpty() ? 0 : writer;
    }

    /** Has the reply sent once enough replicas have the entry, which must have all its records. */
    void replyOnCommit(LogEntry entry, Operation write, Version version, Reply reply) {
        count += write.action() instanceof RunAction run ? run.writeCount() : 1;
        Attempt attempt = write.attempt();
        if (attempt != null) {
            replyCache.addLogged(attempt, write.slot(), write.request().isOrdered(), reply, entry);
        }
        replies.traces().assigned(write, version);
        entry.role().add(new PendingWrite(write, version, entry.role().lastSequence(), reply));
    }
}
