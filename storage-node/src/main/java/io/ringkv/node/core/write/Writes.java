package io.ringkv.node.core.write;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.group.Change;
import io.ringkv.node.core.primary.PendingWrite;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.read.ReadConfirmation;
import io.ringkv.node.core.request.Condition;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.DurableEffects;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.core.slot.SlotWatermarks;
import io.ringkv.node.core.slot.StoreCapacity;
import io.ringkv.node.core.slot.WatermarkCleanup;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RememberedId;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * Executes writes on the primary in the order of the slot's log: checks the condition, assigns a version, writes to the
 * local store, and replicates. A rejection always comes before a version is assigned (rules W3 and W4). A reply that
 * changes nothing, such as a conflict, is treated as a read of the state it is based on (rule I4).
 */
public final class Writes {
    private static final Key NO_KEY = new Key(0, new byte[0]);

    private final Rows rows;
    private final ReadConfirmation reads;
    private final RequestIds requestIds;
    private final OperationReplies replies;
    private final AgreedClock clock;
    private final SlotLog slotLog;
    private final NodeBounds bounds;
    private final WriteAdmission admission;
    private final MultiKeyWrites multiKey;
    private final LongOperations longOperations;
    private long count;
    private long expirations;

    public Writes(
            Rows rows,
            ReadConfirmation reads,
            OperationReplies replies,
            ViewKeeper views,
            AgreedClock clock,
            StoreCapacity capacity,
            NodeBounds bounds,
            Scripts scripts,
            LongOperations longOperations,
            AccessTimes accessTimes) {
        this.bounds = bounds;
        this.rows = rows;
        this.reads = reads;
        this.requestIds = new RequestIds(rows, clock);
        this.slotLog = new SlotLog(rows, views, requestIds);
        this.replies = replies;
        this.clock = clock;
        this.admission = new WriteAdmission(rows, capacity, reads, replies, bounds);
        this.longOperations = longOperations;
        this.multiKey = new MultiKeyWrites(
                rows,
                this,
                requestIds,
                slotLog,
                reads,
                replies,
                clock,
                bounds,
                scripts,
                longOperations,
                accessTimes);
    }

    /**
     * Ends the event loop turn. This node's own replica counts toward the quorum once the turn's writes are durable
     * (rule W2).
     */
    public void endTurn(DurableEffects durableEffects) {
        slotLog.endTurn(durableEffects);
    }

    /** Sets the listener that is notified of each appended record; null removes it. */
    public void setAppendListener(@Nullable AppendListener listener) {
        slotLog.setListener(listener);
    }

    public MultiKeyWrites multiKey() {
        return multiKey;
    }

    /**
     * Whether a long-running operation has locked the slot. Nothing else is written to the slot meanwhile, because the
     * operation would have to restart.
     */
    public boolean isLocked(PrimaryRole role) {
        return longOperations.isLocked(role.slotNumber());
    }

    public WriteAdmission admission() {
        return admission;
    }

    /** Returns the number of writes to which this process has assigned a version. */
    public long count() {
        return count;
    }

    public void execute(long now, Operation operation, PrimaryRole role) {
        if (admission.refuseIfNotAdmitted(now, operation, role)) {
            return;
        }
        Row previous = newest(now, operation, role);
        RequestId id = RequestIds.of(operation.request());
        Reply refusal =
                requestIds.refusal(operation.request(), id, role.slot().marks().floorMs());
        if (refusal == null && id != null) {
            if (replyIfDuplicate(operation, role, previous, id)) {
                return;
            }
            refusal = requestIds.validateNew(now, id);
        }
        if (refusal == null) {
            decide(now, operation, role, previous, id);
        } else {
            replies.complete(operation, refusal);
        }
    }

    /** Returns the key's newest row. An expired value is deleted first, so that every later primary agrees (rule D3). */
    public @Nullable Row newest(long now, Operation operation, PrimaryRole role) {
        Row row = rows.find(operation.slot(), operation.key());
        return row != null && row.expiryMs() != Row.NEVER && row.expiryMs() <= clock.millis(now)
                ? expire(role, operation.key(), row)
                : row;
    }

    /** Deletes a value that has expired. */
    public Row expire(PrimaryRole role, Key key, Row expired) {
        expirations++;
        return delete(role, key, expired);
    }

    /** Deletes a value on the node's own initiative. No client waits for this write. */
    public Row delete(PrimaryRole role, Key key, Row value) {
        int slot = role.slot().number();
        Version version = new Version(role.term(), role.nextSequence());
        Row tombstone = Row.tombstone(slot, key.bytes(), version, null);
        RememberedId overwrittenId =
                requestIds.rowForOverwritten(value, role.slot().marks().floorMs());
        slotLog.append(
                role,
                key,
                new ReplicatedRecord(
                        slot,
                        role.term(),
                        value.version(),
                        true,
                        key.bytes(),
                        tombstone,
                        overwrittenId,
                        slotLog.replacedBytesField(value)));
        return tombstone;
    }

    /** Returns the number of values that this process deleted because they had expired. */
    public long expirations() {
        return expirations;
    }

    private void decide(
            long now,
            Operation operation,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id) {
        Request request = operation.request();
        if (MultiKeyEvaluator.isMultiKey(request)) {
            multiKey.execute(now, operation, role);
            return;
        }
        if (!Condition.holds(request.option(Option.IF), previous)) {
            replyConflict(operation, role, previous, id);
            return;
        }
        Row live = previous == null || previous.isTombstone() ? null : previous;
        long nowMs = request.has(Option.TTL) ? clock.millis(now) : 0;
        Change change = Change.of(request, live, nowMs, bounds.limits().valueBytesMax());
        if (change.effect() == Change.Effect.NOTHING) {
            RequestResult result = request.verb() == Verb.DELETE
                    ? RequestResult.NOTHING_TO_DELETE
                    : RequestResult.CONFLICT;
            replyWithoutWrite(operation, role, previous, id, result, change.reply());
        } else {
            write(operation, role, previous, id, change);
        }
    }

    /**
     * Rejects a write whose condition failed. With a request id, the slot also stores the conflicting version, for
     * retries.
     */
    private void replyConflict(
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
    private void replyWithoutWrite(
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
            reads.add(operation, role, sequenceToAwait(role, current), reply);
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
        RememberedId remembered = new RememberedId(id, version, result);
        replicate(role, operation, requestIdRecord(operation, version, remembered), reply);
    }

    /**
     * Stores the version that a request conflicted with, earlier in the slot's log than the request's result. If the
     * primary fails between the two records, a retry finds that version and gets the same reply.
     */
    private Version storeConflictingVersion(
            Operation operation, PrimaryRole role, RequestId id, Version conflictingVersion) {
        RememberedId original = requestIds.findConflictRow(operation.slot(), operation.key(), id);
        if (original != null) {
            return original.version();
        }
        Version position = new Version(role.term(), role.nextSequence());
        RememberedId kept =
                new RememberedId(id.ofRefusal(), conflictingVersion, RequestResult.CONFLICT);
        slotLog.append(role, operation.key(), requestIdRecord(operation, position, kept));
        return conflictingVersion;
    }

    static ReplicatedRecord requestIdRecord(
            Operation operation, Version position, RememberedId remembered) {
        int slot = operation.slot();
        byte[] key = operation.key().bytes();
        Row row = Row.note(slot, key, position);
        return new ReplicatedRecord(
                slot, position.term(), Version.NONE, false, key, row, remembered);
    }

    private boolean replyIfDuplicate(
            Operation operation, PrimaryRole role, @Nullable Row previous, RequestId id) {
        RememberedId original = requestIds.find(role.slot(), operation.key(), previous, id);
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

    /** Returns the sequence that must be committed before a reply based on this row may be sent. */
    public static long sequenceToAwait(PrimaryRole role, @Nullable Row row) {
        return row != null && row.term() == role.term() ? row.sequence() : 0;
    }

    private void write(
            Operation operation,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id,
            Change change) {
        RememberedId overwrittenId = previous == null
                ? null
                : requestIds.rowForOverwritten(previous, role.slot().marks().floorMs());
        // When a value expires, its request id gets a separate row, and at that time there is no
        // request to refuse. The limit is therefore checked on the write that sets the expiry.
        boolean idOutlivesValue = id != null && change.expiryMs() != Row.NEVER;
        if (overwrittenId != null || idOutlivesValue) {
            // A session that overwrites another session's unacknowledged ids did not cause the
            // problem, and adds at most one id. It gets the higher limit.
            boolean isSameSession =
                    id != null && overwrittenId != null && overwrittenId.id().isOfSession(id);
            int idsMax = bounds.slotRequestIdsMax() * (isSameSession ? 1 : 2);
            if (admission.refuseIfTooManyIds(operation, role, idsMax)) {
                return;
            }
        }
        int slot = operation.slot();
        Key key = operation.key();
        Version version = new Version(role.term(), role.nextSequence());
        Row row = change.effect() == Change.Effect.DELETES
                ? Row.tombstone(slot, key.bytes(), version, id)
                : Row.put(slot, key.bytes(), version, id, change.expiryMs(), change.value());
        Version replaced = previous == null ? Version.NONE : previous.version();
        InvariantViolation.require(
                replaced.compareTo(version) < 0, "a new version is higher than all earlier ones");
        boolean existed = previous != null && !previous.isTombstone();
        ReplicatedRecord record = new ReplicatedRecord(
                slot,
                role.term(),
                replaced,
                existed,
                key.bytes(),
                row,
                overwrittenId,
                slotLog.replacedBytesField(previous));
        replicate(role, operation, record, change.replyWithVersion(version));
    }

    private void replicate(
            PrimaryRole role, Operation operation, ReplicatedRecord record, Reply success) {
        slotLog.append(role, operation.key(), record);
        Version version = record.row().version();
        awaitReplication(role, new PendingWrite(operation, version, version.sequence(), success));
    }

    /** Registers the write, so that its reply is sent once enough replicas have it. */
    void awaitReplication(PrimaryRole role, PendingWrite write) {
        count++;
        replies.traces().assigned(write.operation(), write.version());
        role.add(write);
    }

    /**
     * Raises one of the slot's watermarks (session floor or purged version) with a record in the slot's log. No client
     * waits for this write.
     */
    public void raiseWatermark(PrimaryRole role, SlotWatermarks marks) {
        int slot = role.slot().number();
        boolean isFloor = marks.floorMs() != role.slot().marks().floorMs();
        role.keptIds().dropBelow(marks.floorMs());
        if (!isFloor && !role.rules().isEnabled(Rule.D2)) {
            WatermarkCleanup.raise(rows, role.slot(), marks);
            return;
        }
        Version version = new Version(role.term(), role.nextSequence());
        Row row = isFloor
                ? Row.floor(slot, NO_KEY.bytes(), version, marks.floorMs())
                : Row.purge(slot, NO_KEY.bytes(), version, marks.purged());
        slotLog.append(
                role,
                NO_KEY,
                new ReplicatedRecord(
                        slot, role.term(), Version.NONE, false, NO_KEY.bytes(), row, null));
    }
}
