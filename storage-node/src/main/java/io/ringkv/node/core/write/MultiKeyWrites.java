package io.ringkv.node.core.write;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.multikey.Audience;
import io.ringkv.node.core.multikey.OperationLimits;
import io.ringkv.node.core.multikey.OperationRows;
import io.ringkv.node.core.multikey.PageWrite;
import io.ringkv.node.core.multikey.SlotLogPosition;
import io.ringkv.node.core.primary.PendingWrite;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.read.ReadConfirmation;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.request.StoredReply;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.core.script.TimeSliceBudget;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.memory.MemoryBudget;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Executes multi-key operations. Each is first evaluated, on the event loop or in the background, and then written as
 * one entry of the slot's log (rules G1 and G2).
 */
public final class MultiKeyWrites {
    /** The reply to a blocked client's pop is also stored and replicated. */
    private static final int COPIES_PER_POP = 8;

    private final Rows rows;
    private final Writes writes;
    private final RequestIds requestIds;
    private final SlotLog slotLog;
    private final WriteAdmission admission;
    private final ReadConfirmation reads;
    private final OperationReplies replies;
    private final ClusterClock clock;
    private final NodeBounds bounds;

    private final LargeReplies largeReplies;
    private final Scripts scripts;
    private final LongOperations longOperations;
    private final AccessTimes accessTimes;
    private WaiterGate waiterGate = (now, attempt, role) -> true;
    private BiConsumer<Operation, PrimaryRole> onLeftSlot = (operation, role) -> {};

    public MultiKeyWrites(
            Rows rows,
            Writes writes,
            RequestIds requestIds,
            SlotLog slotLog,
            ReadConfirmation reads,
            OperationReplies replies,
            ClusterClock clock,
            NodeBounds bounds,
            LargeReplies largeReplies,
            Scripts scripts,
            LongOperations longOperations,
            AccessTimes accessTimes) {
        this.rows = rows;
        this.writes = writes;
        this.requestIds = requestIds;
        this.slotLog = slotLog;
        this.admission = writes.admission();
        this.reads = reads;
        this.replies = replies;
        this.clock = clock;
        this.bounds = bounds;
        this.largeReplies = largeReplies;
        this.scripts = scripts;
        this.longOperations = longOperations;
        this.accessTimes = accessTimes;
    }

    /** Evaluates the operation now. If it exceeds its time slice, locks the slot and runs it in the background. */
    public void execute(long now, Operation operation, PrimaryRole role) {
        if (operation.request().has(Option.WAITER) && !waiterGate.admit(now, operation, role)) {
            return;
        }
        long nowMs = clock.millis(now);
        MultiKeyEvaluator.Decision decision =
                evaluateNow(operation, SlotLogPosition.of(role), nowMs);
        if (decision != null) {
            finish(now, operation, role, decision, List.of());
        } else if (!longOperations.tryLock(now, operation, role, nowMs)) {
            replies.overloaded(
                    operation,
                    "too many long scripts or commands run on this node; nothing was applied."
                            + " End scripts with SCRIPT KILL, or try again later",
                    "1s");
        }
    }

    /** Sets the action for an operation that turns out to need another slot than that of its first key. */
    public void onLeftSlot(BiConsumer<Operation, PrimaryRole> action) {
        onLeftSlot = action;
    }

    boolean mayLeaveSlot(Operation operation) {
        return slotLog.acceptsIntents() && !operation.followsRedirection();
    }

    public void admitWaitersWith(WaiterGate gate) {
        waiterGate = gate;
    }

    Scripts scripts() {
        return scripts;
    }

    Audience audience() {
        return writes.messages();
    }

    /** Returns the rows of a slot for a short read outside of an operation. */
    public OperationRows peek(long now, PrimaryRole role) {
        return newRows(SlotLogPosition.of(role), clock.millis(now));
    }

    private OperationRows newRows(SlotLogPosition position, long nowMs) {
        return new OperationRows(
                key -> rows.find(position.slot(), key),
                position,
                nowMs,
                OperationLimits.onEventLoop(bounds),
                audience());
    }

    public LargeReplies largeReplies() {
        return largeReplies;
    }

    /** Returns null if the operation exceeds its time slice. */
    private MultiKeyEvaluator.@Nullable Decision evaluateNow(
            Operation operation, SlotLogPosition position, long nowMs) {
        OperationRows operationRows = newRows(position, nowMs);
        try {
            return MultiKeyEvaluator.evaluate(
                    operation,
                    mayLeaveSlot(operation),
                    operationRows,
                    scripts,
                    new TimeSliceBudget());
        } catch (StoppedException e) {
            return null;
        }
    }

    /**
     * Executes a read-only Redis command on this node's replica, for consistency level one. Returns null if it exceeds
     * its time slice, because only the primary can keep the slot unchanged for longer.
     */
    public @Nullable Reply readReplica(long now, Operation operation, Rules rules) {
        MultiKeyEvaluator.Decision decision = evaluateNow(
                operation,
                new SlotLogPosition(operation.slot(), 0, 0, Version.NONE, rules),
                clock.millis(now));
        return decision == null || decision.hasLeftSlot() ? null : decision.reply();
    }

    private void finish(
            long now,
            Operation operation,
            PrimaryRole role,
            MultiKeyEvaluator.Decision decision,
            List<PageWrite> alsoWritten) {
        if (decision.hasLeftSlot()) {
            onLeftSlot.accept(operation, role);
            return;
        }
        long replyBytes = decision.reply().blockBytes();
        boolean isLargePop = replyBytes > MemoryBudget.SMALL_BYTES
                && operation.isWrite()
                && operation.request().has(Option.WAITER);
        if (replies.refuseIfCannotHold(
                operation, replyBytes + (isLargePop ? COPIES_PER_POP * replies.heldBytes() : 0))) {
            return;
        }
        decision.rows().keys().forEach(key -> accessTimes.recordAccess(now, key));
        if (operation.isWrite()) {
            write(operation, role, decision, alsoWritten);
        } else {
            Reply reply = decision.chunks().isEmpty()
                    ? decision.reply()
                    : largeReplies.store(now, operation, decision.chunks());
            reads.add(operation, role, deleteExpired(role, decision.rows()), reply);
        }
    }

    /**
     * Deletes the expired values that an operation has read, even though the operation itself writes nothing (rule G6).
     * Returns the sequence that must be committed before its reply is sent.
     */
    private long deleteExpired(PrimaryRole role, OperationRows operationRows) {
        Map<Key, Row> expired = operationRows.expired();
        expired.forEach((key, row) -> writes.expire(role, key, row));
        return expired.isEmpty() ? operationRows.highestSequenceRead() : role.lastSequence();
    }

    /**
     * Writes the result of an operation that was evaluated in the background, unless the slot can no longer accept the
     * write.
     */
    public void writeIfPossible(
            long now,
            Operation operation,
            PrimaryRole role,
            MultiKeyEvaluator.Decision decision,
            List<PageWrite> alsoWritten) {
        if (!operation.isWrite() || !admission.refuseIfNotAdmitted(now, operation, role)) {
            finish(now, operation, role, decision, alsoWritten);
        }
    }

    /** Appends the next pages of a large operation. Returns false if the operation was refused instead. */
    boolean stage(Operation operation, PrimaryRole role, PageStaging staging) {
        if (refuseIfFormatTooOld(operation)
                || admission.refuseIfNoSpace(operation, role)
                || admission.refuseIfReserveIsLow(operation)) {
            return false;
        }
        staging.appendNext(slotLog, role);
        return true;
    }

    private boolean refuseIfFormatTooOld(Operation operation) {
        if (!slotLog.acceptsCollections()) {
            replies.complete(operation, OperationReplies.UNSUPPORTED_FORMAT);
        }
        return !slotLog.acceptsCollections();
    }

    /** Writes the rows of the operation and the row of its request id atomically. */
    private void write(
            Operation operation,
            PrimaryRole role,
            MultiKeyEvaluator.Decision decision,
            List<PageWrite> alsoWritten) {
        RequestId id = role.rules().isEnabled(Rule.G5) ? RequestIds.of(operation.request()) : null;
        Reply reply = decision.reply();
        List<OperationRows.Written> written = List.of();
        long waitSequence = decision.rows().highestSequenceRead();
        boolean publishes = !decision.isRefused() && decision.rows().messages().hasPublished();
        if (decision.isRefused() && role.rules().isEnabled(Rule.G2)) {
            waitSequence = deleteExpired(role, decision.rows());
        } else {
            written = decision.rows().written();
        }
        if (id != null && !admission.admitRequestId(operation, role)) {
            return;
        }
        boolean overwritesId = false;
        boolean hasString = false;
        boolean hasCollection = false;
        for (OperationRows.Written keyWrite : written) {
            overwritesId |= keyWrite.before() != null && keyWrite.before().requestId() != null;
            hasString |= keyWrite.row().type() == ValueType.STRING;
            hasCollection |= keyWrite.row().holdsCollection();
        }
        // A command such as EXPIRE or GETEX may or may not need space, which only its result shows.
        if (hasString && admission.refuseIfFull(operation, role)) {
            return;
        }
        // Commands such as XREADGROUP are accepted by a full store, so that a queue can drain.
        if (hasCollection
                && decision.rows().growth() > 0
                && admission.refuseIfReserveIsLow(operation)) {
            return;
        }
        // A script can call commands that are newer than the request that carries it.
        if ((hasCollection || publishes) && refuseIfFormatTooOld(operation)) {
            return;
        }
        if (overwritesId
                && admission.refuseIfTooManyIds(operation, role, 2 * bounds.slotRequestIdsMax())) {
            return;
        }
        if (publishes
                && writes.messages()
                        .refuseIfCannotHold(operation, decision.rows().messages())) {
            return;
        }
        if (written.isEmpty() && id == null && !publishes) {
            reads.add(operation, role, role.rules().isEnabled(Rule.G4) ? waitSequence : 0, reply);
            return;
        }
        byte[] storedReply =
                id == null ? null : StoredReply.encodeIfShort(operation.request(), reply);
        if (id != null && storedReply == null) {
            replies.complete(operation, StoredReply.TOO_LONG);
            return;
        }
        List<ReplicatedRecord> records = records(role, decision.rows(), written);
        if (!written.isEmpty()) {
            alsoWritten.forEach(page -> records.add(slotLog.pageRecord(role, page)));
        }
        if (id != null && storedReply != null) {
            Version position = new Version(role.term(), role.nextSequence());
            StoredRequestId storedId =
                    new StoredRequestId(id, position, RequestResult.REPLIED, storedReply);
            records.add(NoOpWrites.requestIdRecord(
                    operation.slot(), operation.key(), position, storedId));
            releaseAcknowledgedIds(role, records);
        }
        if (records.isEmpty()) {
            // A script that only publishes needs a log position too, which tells whether it has
            // happened.
            records.add(emptyRecord(role, operation.key()));
        }
        slotLog.append(role, records);
        if (!decision.isRefused()) {
            writes.messages().addAll(operation, role, decision.rows(), written);
        }
        Version last = records.get(records.size() - 1).row().version();
        writes.awaitReplication(role, new PendingWrite(operation, last, last.sequence(), reply));
    }

    /** Gives the written keys, and then the pages, the next positions of the log. */
    List<ReplicatedRecord> records(
            PrimaryRole role, OperationRows operationRows, List<OperationRows.Written> written) {
        List<ReplicatedRecord> records =
                new ArrayList<>(written.size() + operationRows.pages().count() + 1);
        for (OperationRows.Written keyWrite : written) {
            records.add(record(
                    role, keyWrite.key(), keyWrite.before(), atNextPosition(role, keyWrite)));
        }
        if (!written.isEmpty()) {
            operationRows
                    .pages()
                    .takeAll()
                    .forEach(page -> records.add(slotLog.pageRecord(role, page)));
        }
        return records;
    }

    /** The row has this position already, unless the operation has staged pages since it was evaluated. */
    private static Row atNextPosition(PrimaryRole role, OperationRows.Written write) {
        long sequence = role.nextSequence();
        return write.row().sequence() == sequence
                ? write.row()
                : write.row()
                        .withVersion(
                                role.slotNumber(),
                                write.key().bytes(),
                                new Version(role.term(), sequence));
    }

    /**
     * An acknowledged request id is dropped by the next record for its key. A key that is written only once would keep
     * its id for the life of the session, so each new id adds an empty record for one such key.
     */
    void releaseAcknowledgedIds(PrimaryRole role, List<ReplicatedRecord> records) {
        Key key = role.hasStoredIds()
                ? role.storedIds().nextAcknowledgedKey(requestIds::isAcknowledged)
                : null;
        if (key != null
                && records.stream().noneMatch(record -> Arrays.equals(record.key(), key.bytes()))) {
            records.add(emptyRecord(role, key));
        }
    }

    private static ReplicatedRecord emptyRecord(PrimaryRole role, Key key) {
        int slot = role.slotNumber();
        Row emptyRow = Row.note(slot, key.bytes(), new Version(role.term(), role.nextSequence()));
        return new ReplicatedRecord(
                slot, role.term(), Version.NONE, false, key.bytes(), emptyRow, null);
    }

    ReplicatedRecord record(PrimaryRole role, Key key, @Nullable Row previous, Row row) {
        return new ReplicatedRecord(
                role.slot().number(),
                role.term(),
                previous == null ? Version.NONE : previous.version(),
                previous != null && !previous.isTombstone(),
                key.bytes(),
                row,
                previous == null
                        ? null
                        : requestIds.rowForOverwritten(
                                previous, role.slot().watermarks().floorMs()),
                slotLog.replacedBytesField(previous));
    }
}
