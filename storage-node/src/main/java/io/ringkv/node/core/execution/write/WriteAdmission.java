package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Admission control for writes: rejects them when space or replicas are lacking. A rejection always comes before a
 * version is assigned (rules W3 and W4).
 */
public final class WriteAdmission {
    public static final Reply FULL = Reply.error(
            ErrorCode.DISK_FULL,
            "the store of one of the key's nodes is full; nothing was written. Delete keys or add space");

    private final Rows rows;
    private final StoreCapacity capacity;
    private final ReadConfirmation reads;
    private final OperationReplies replies;
    private final ReplyCache replyCache;
    private final NodeBounds bounds;
    private final MemoryBudget memory;

    public WriteAdmission(
            LocalSlots storage,
            ReadConfirmation reads,
            OperationReplies replies,
            NodeBounds bounds,
            MemoryBudget memory) {
        this.replyCache = storage.cache();
        this.capacity = storage.capacity();
        this.rows = storage.rows();
        this.memory = memory;
        this.reads = reads;
        this.replies = replies;
        this.bounds = bounds;
    }

    public boolean diskIsFull() {
        return capacity.isDiskFull();
    }

    /** Whether puts are refused because the disk is full or the store's size limit is reached. */
    public boolean full() {
        return diskIsFull() || capacity.full();
    }

    boolean refuseIfNotAdmitted(long now, Operation operation, PrimaryRole role) {
        if (refuseIfNoSpace(operation, role)) {
            return true;
        }
        if (!followersKeepUp(role)) {
            replies.overloaded(
                    operation,
                    "the key's replicas are lagging; nothing was written. Slow down and try again",
                    "50ms");
            return true;
        }
        String unreachable = reads.unreachableReason(now, operation.level(), role);
        if (unreachable != null) {
            replies.unavailable(operation, unreachable);
            return true;
        }
        return false;
    }

    /** Whether a write at level {@code quorum} would be admitted, whatever it writes and returns. */
    boolean admitsAnyWrite(long now, PrimaryRole role) {
        return hasSpace(role)
                && hasSpaceForIds(role)
                && canReplicate(now, role)
                && replies.canHold(Evaluation.SHARED_BYTES_MAX);
    }

    /** Whether the operation has a script, which must be told that the store is full. */
    boolean findsStoreFull(Operation operation, PrimaryRole role) {
        return operation.action().hasScript() && !hasSpace(role);
    }

    /** Whether the slot's replicas have space for more values. */
    public boolean hasSpace(PrimaryRole role) {
        return !diskIsFull()
                && !isOverLimit(role)
                && rows.bytesLeft() >= bounds.storeReserveBytes();
    }

    public boolean hasSpaceForIds(PrimaryRole role) {
        return hasSpaceForIds(role, 1);
    }

    boolean hasSpaceForIds(List<SlotBuffer> slots) {
        for (int i = 0; i < slots.size(); i++) {
            if (!hasSpaceForIds(slots.get(i).role)) {
                return false;
            }
        }
        return true;
    }

    boolean hasSpaceForIds(PrimaryRole role, int count) {
        return role.slot().requestIds() + count <= bounds.slotRequestIdsMax();
    }

    /** Whether a majority can be reached and keeps up. */
    public boolean canReplicate(long now, PrimaryRole role) {
        return followersKeepUp(role) && reads.unreachableReason(now, Level.QUORUM, role) == null;
    }

    /** Once replication has used up the reserve of the memory budget, its backlog must stay short. */
    private boolean followersKeepUp(PrimaryRole role) {
        return role.followersKeepUp(bounds.peerBacklogBytes() / 64)
                || memory.fitsIntoReserve(0) && role.followersKeepUp(bounds.peerBacklogBytes() / 2);
    }

    /** Like {@link #refuseIfFull}, but lets operations pass that only delete. */
    boolean refuseIfNoSpace(Operation operation, PrimaryRole role) {
        Action action = operation.action();
        return mayNeedSpace(action)
                ? refuseIfFull(operation, role)
                : changesOnlyExpiry(action) && refuseIfCannotRewrite(operation, role);
    }

    /** A string that is stored again, with another expiry or name, adds nothing to the size of the data. It still needs disk space. */
    private boolean refuseIfCannotRewrite(Operation operation, PrimaryRole role) {
        boolean lacksSpace = diskIsFull();
        for (Follower follower : role.anyFollowers()) {
            lacksSpace |= follower.peer().storeOverLimit().isExhausted();
        }
        return lacksSpace ? refuseIfFull(operation, role) : refuseIfReserveIsLow(operation);
    }

    /** A full store still runs the scripts that release a lock or remove jobs. */
    boolean refuseIfScriptNeedsSpace(
            Operation operation, PrimaryRole role, BooleanSupplier needsSpace) {
        return !hasSpace(role)
                && operation.action().hasScript()
                && needsSpace.getAsBoolean()
                && refuseAsFull(operation);
    }

    /** Refuses the operation if a replica of its slot has no space for more values. */
    private boolean refuseIfFull(Operation operation, PrimaryRole role) {
        return !hasSpace(role) && refuseAsFull(operation);
    }

    /** Whether the request may need more space. Reads and deletes do not, and a script is judged by its result. */
    private static boolean mayNeedSpace(Action action) {
        if (action instanceof BatchAction batch) {
            return batch.anyPart(WriteAdmission::mayNeedSpace);
        }
        return action instanceof CommandAction command
                ? command.args().command().has(Flag.DENYOOM)
                : action instanceof VerbAction verb
                        && verb.writes()
                        && verb.verb() != Verb.DELETE
                        && !changesOnlyExpiry(verb);
    }

    private static boolean changesOnlyExpiry(Action action) {
        return action.verb() == Verb.EXPIRE || action.verb() == Verb.PERSIST;
    }

    /** Whether a replica of the slot exceeds its size limit, despite any eviction. */
    private boolean isOverLimit(PrimaryRole role) {
        boolean over = capacity.rejectsPutsAt(capacity.overLimit());
        List<Follower> followers = role.anyFollowers();
        for (int i = 0; i < followers.size(); i++) {
            over |= capacity.rejectsPutsAt(
                    followers.get(i).peer().storeOverLimit().reported());
        }
        return over || role.group() != null && needsExhaustedReplica(role);
    }

    /** A value that no majority can store would stop the whole consistency group, deletes included. */
    private static boolean needsExhaustedReplica(PrimaryRole role) {
        int exhausted = 0;
        int withSpace = 1;
        for (Follower follower : role.anyFollowers()) {
            if (follower.isVoter() && follower.peer().storeOverLimit().isExhausted()) {
                exhausted++;
            } else if (follower.isVoter() && follower.reachable()) {
                withSpace++;
            }
        }
        return exhausted > 0 && withSpace < role.majority();
    }

    /** Refuses an operation that a full store accepts, once half of the reserve is used. */
    boolean refuseIfReserveIsLow(Operation operation) {
        return isReserveLow() && refuseAsFull(operation);
    }

    /** Whether a delete, which is never refused, may add a row for its request id. */
    boolean hasSpaceForIdOfDelete(PrimaryRole role) {
        return hasSpaceForIds(role) && !isReserveLow();
    }

    /** Checks that the slot can store one more request id. If it cannot, refuses the operation and returns false. */
    boolean admitRequestId(Operation operation, PrimaryRole role) {
        // A node acknowledges its ids with its next write, so they take next to no space.
        boolean isOfNode =
                operation.request().hasIdOfNode() || operation.request().isOfWaiter();
        return (isOfNode || !refuseIfReserveIsLow(operation))
                && !refuseIfTooManyIds(operation, role, 2 * bounds.slotRequestIdsMax());
    }

    /** Refuses an operation by its result: a command such as EXPIRE or GETEX may or may not need space. */
    boolean refuseIfCannotStore(Operation operation, PrimaryRole role, OperationRows result) {
        boolean overwritesId = false;
        boolean hasString = false;
        boolean hasCollection = false;
        for (OperationRows.Written each : result.written()) {
            overwritesId |= each.before() != null && each.before().requestId() != null;
            hasString |= each.row().type() == ValueType.STRING;
            hasCollection |= each.row().holdsCollection();
        }
        // Commands such as XREADGROUP are accepted by a full store, so that a queue can drain.
        return hasString && refuseIfCannotRewrite(operation, role)
                || hasCollection && result.growth() > 0 && refuseIfReserveIsLow(operation)
                || overwritesId
                        && refuseIfTooManyIds(operation, role, 2 * bounds.slotRequestIdsMax());
    }

    /**
     * Refuses a write of one row that would add a request id to a slot with too many. The id of a value that expires
     * counts now, because there is no request to refuse when it gets a separate row.
     */
    boolean refuseIfIdsAccumulate(
            Operation operation,
            PrimaryRole role,
            @Nullable RequestId id,
            @Nullable StoredRequestId overwrittenId,
            boolean expires) {
        // A session that overwrites another session's unacknowledged ids did not cause the
        // problem, and adds at most one id. It gets the higher limit.
        boolean isSameSession =
                id != null && overwrittenId != null && overwrittenId.id().isOfSession(id);
        return (overwrittenId != null || id != null && expires)
                && refuseIfTooManyIds(
                        operation, role, bounds.slotRequestIdsMax() * (isSameSession ? 1 : 2));
    }

    /** Refuses the operation if the slot already stores too many unacknowledged request ids. */
    private boolean refuseIfTooManyIds(Operation operation, PrimaryRole role, int idsMax) {
        if (role.slot().requestIds() < idsMax) {
            return false;
        }
        replies.overloaded(
                operation,
                "this slot keeps too many request ids; nothing was written. Send"
                        + " --settled=N with writes to release finished ones, or wait ten minutes",
                "1s");
        return true;
    }

    /** An in-memory store keeps a reserve for deletes, and for the writes of other primaries. */
    private boolean isReserveLow() {
        return rows.bytesLeft() < bounds.storeReserveBytes() / 2;
    }

    /** A delete may follow in the same pipeline, after which a retry must get this reply again (rule R3). */
    private boolean refuseAsFull(Operation operation) {
        Attempt attempt = operation.attempt();
        if (attempt != null) {
            replyCache.addUnlogged(attempt, operation.slot(), FULL);
        }
        replies.complete(operation, FULL);
        return true;
    }
}
