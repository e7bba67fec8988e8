package io.ringkv.node.core.write;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.forward.RoutingOptions;
import io.ringkv.node.core.multikey.Change;
import io.ringkv.node.core.multikey.OperationMessages;
import io.ringkv.node.core.multikey.PageWrite;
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
import io.ringkv.protocol.memory.MemoryAccount;
import io.ringkv.protocol.message.KeyEvents;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.StoredValue;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Executes writes on the primary in the order of the slot's log: checks the condition, assigns a version, writes to the
 * local store, and replicates. A rejection always comes before a version is assigned (rules W3 and W4). Writes that
 * change nothing are left to {@link NoOpWrites}.
 */
public final class Writes {
    private static final Key NO_KEY = new Key(0, new byte[0]);

    private final Rows rows;
    private final RequestIds requestIds;
    private final OperationReplies replies;
    private final ClusterClock clock;
    private final SlotLog slotLog;
    private final NodeBounds bounds;
    private final WriteAdmission admission;
    private final NoOpWrites noOps;
    private final MultiKeyWrites multiKey;
    private final WriteGroups groups;
    private final ChangeWriter changes;
    private final LongOperations longOperations;
    private final UncommittedMessages messages;
    private long count;
    private long expirations;

    public Writes(
            Rows rows,
            ReadConfirmation reads,
            OperationReplies replies,
            DurableView views,
            ClusterClock clock,
            StoreCapacity capacity,
            NodeBounds bounds,
            MemoryAccount memory,
            Scripts scripts,
            LongOperations longOperations,
            AccessTimes accessTimes,
            UncommittedMessages messages) {
        this.messages = messages;
        this.bounds = bounds;
        this.rows = rows;
        this.requestIds = new RequestIds(rows, clock);
        this.slotLog = new SlotLog(rows, views, requestIds);
        this.replies = replies;
        this.clock = clock;
        this.admission =
                new WriteAdmission(rows, capacity, reads, replies, bounds, memory.budget());
        this.noOps = new NoOpWrites(this, requestIds, slotLog, admission, reads, replies);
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
                new LargeReplies(memory),
                scripts,
                longOperations,
                accessTimes);
        this.groups = new WriteGroups(this, slotLog, reads, accessTimes);
        this.changes = new ChangeWriter(rows, this, slotLog);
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

    /** Sets the action for each garbage list that is written, with the key of its row. */
    public void onNewGarbageList(BiConsumer<PrimaryRole, byte[]> action) {
        slotLog.onNewGarbageList(action);
    }

    /** Sets the action for each key that is written or deleted. It must not write. */
    public void onKeyChanged(AppendListener action) {
        slotLog.onKeyChanged(action);
    }

    public UncommittedMessages messages() {
        return messages;
    }

    /** Returns the number of pages that this process has written as a primary. */
    public long pagesWritten() {
        return slotLog.pagesWritten();
    }

    /** Changes internal rows atomically. No client waits for this write. */
    public void writePages(PrimaryRole role, List<PageWrite> pages) {
        slotLog.appendPages(role, pages);
    }

    public WriteGroups groups() {
        return groups;
    }

    public ChangeWriter changes() {
        return changes;
    }

    public RequestIds requestIds() {
        return requestIds;
    }

    public MultiKeyWrites multiKey() {
        return multiKey;
    }

    /**
     * Whether a long-running operation or a cross-slot transaction has locked the slot. Nothing else is written to the slot meanwhile, because the
     * operation would have to restart.
     */
    public boolean isLocked(PrimaryRole role) {
        return role.isInTransaction() || longOperations.isLocked(role.slotNumber());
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
        Reply refusal = requestIds.refusal(
                operation.request(), id, role.slot().watermarks().floorMs());
        if (refusal == null && id != null) {
            if (noOps.replyIfDuplicate(operation, role, previous, id)) {
                return;
            }
            refusal = requestIds.validateNew(now, id);
        }
        if (refusal == null) {
            checkAndWrite(now, operation, role, previous, id);
        } else {
            replies.complete(operation, refusal);
        }
    }

    /** Returns the key's newest row. An expired value is deleted first, so that every later primary agrees (rule D3). */
    public @Nullable Row newest(long now, Operation operation, PrimaryRole role) {
        Row row = readsOldValue(operation.request())
                ? rows.find(operation.slot(), operation.key())
                : rows.findReplaced(operation.slot(), operation.key());
        return row != null && row.expiryMs() != Row.NEVER && row.expiryMs() <= clock.millis(now)
                ? expire(role, operation.key(), row)
                : row;
    }

    private static boolean readsOldValue(Request request) {
        return request.verb() != Verb.PUT || !RoutingOptions.areAllOf(request);
    }

    /** Deletes a value that has expired. */
    public Row expire(PrimaryRole role, Key key, Row expired) {
        expirations++;
        Row tombstone = delete(role, key, expired);
        messages.addEvent(role, KeyEvents.EXPIRED, "expired", key);
        return tombstone;
    }

    /** Deletes a value to free space. */
    public void evict(PrimaryRole role, Key key, Row value) {
        delete(role, key, value);
        messages.addEvent(role, KeyEvents.EVICTED, "evicted", key);
    }

    /** Deletes a value on the node's own initiative. No client waits for this write. */
    public Row delete(PrimaryRole role, Key key, Row value) {
        int slot = role.slot().number();
        Version version = new Version(role.term(), role.nextSequence());
        Row tombstone = Row.tombstone(slot, key.bytes(), version, null);
        StoredRequestId overwrittenId =
                requestIds.rowForOverwritten(value, role.slot().watermarks().floorMs());
        slotLog.appendReplacing(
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
                        slotLog.replacedBytesField(value)),
                value);
        return tombstone;
    }

    void countExpirations(int more) {
        expirations += more;
    }

    /** Returns the number of values that this process deleted because they had expired. */
    public long expirations() {
        return expirations;
    }

    private void checkAndWrite(
            long now,
            Operation operation,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id) {
        Request request = operation.request();
        if (Operation.isMultiKey(request)) {
            multiKey.execute(now, operation, role);
            return;
        }
        if (previous != null
                && request.has(Option.GET)
                && replies.refuseIfCannotHold(operation, previous.length())) {
            return;
        }
        if (!Condition.holds(request.option(Option.IF), previous)) {
            noOps.replyConflict(operation, role, previous, id);
            return;
        }
        Row live = previous == null || previous.isTombstone() ? null : previous;
        long nowMs = request.has(Option.TTL) ? clock.millis(now) : 0;
        Change change = Change.of(request, live, nowMs, bounds.limits().valueBytesMax());

        if (change.effect() == Change.Effect.NOTHING) {
            RequestResult result = request.verb() == Verb.DELETE
                    ? RequestResult.NOTHING_TO_DELETE
                    : RequestResult.CONFLICT;
            noOps.replyWithoutWrite(operation, role, previous, id, result, change.reply());
        } else {
            write(now, operation, role, previous, id, change);
        }
    }

    /** Returns the sequence that must be committed before a reply based on this row may be sent. */
    public static long sequenceToAwait(PrimaryRole role, @Nullable Row row) {
        return row != null && row.term() == role.term() ? row.sequence() : 0;
    }

    private void write(
            long now,
            Operation operation,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id,
            Change change) {
        StoredRequestId overwrittenId = previous == null
                ? null
                : requestIds.rowForOverwritten(
                        previous, role.slot().watermarks().floorMs());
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
        Row row = switch (change.effect()) {
            case DELETES -> Row.tombstone(slot, key.bytes(), version, id);
            case SETS_EXPIRY ->
                Row.withValue(
                        slot,
                        key.bytes(),
                        version,
                        id,
                        change.expiryMs(),
                        StoredValue.of(Objects.requireNonNull(previous)));
            default -> Row.put(slot, key.bytes(), version, id, change.expiryMs(), change.value());
        };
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
        slotLog.appendReplacing(role, key, record, row.hasPages() ? null : previous);
        if (!messages.keyEvents().isEmpty()) {
            OperationMessages events = new OperationMessages(messages, slot);
            if (!existed) {
                events.addEvent(KeyEvents.NEW_KEY, "new", key.bytes());
            }
            events.addEvents(operation.request(), change, clock.millis(now));
            messages.add(role, events.all(), null);
        }
        awaitReplication(
                role,
                new PendingWrite(
                        operation, version, role.lastSequence(), change.replyWithVersion(version)));
    }

    void replicate(PrimaryRole role, Operation operation, ReplicatedRecord record, Reply success) {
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
    public void raiseWatermark(PrimaryRole role, SlotWatermarks watermarks) {
        int slot = role.slot().number();
        boolean isFloor = watermarks.floorMs() != role.slot().watermarks().floorMs();
        role.storedIds().dropBelow(watermarks.floorMs());
        if (!isFloor && !role.rules().isEnabled(Rule.D2)) {
            WatermarkCleanup.raise(rows, role.slot(), watermarks);
            return;
        }
        Version version = new Version(role.term(), role.nextSequence());
        Row row = isFloor
                ? Row.floor(slot, NO_KEY.bytes(), version, watermarks.floorMs())
                : Row.purge(slot, NO_KEY.bytes(), version, watermarks.purged());
        slotLog.append(
                role,
                NO_KEY,
                new ReplicatedRecord(
                        slot, role.term(), Version.NONE, false, NO_KEY.bytes(), row, null));
    }
}
