package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Level;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.script.StoppedException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Executes consecutive Redis writes to one slot, or to the same two keys of the consistency group, as a single
 * operation, so that a row or page that several of them change is stored and replicated once. Each gets its own reply when
 * the whole group is committed. An evaluation has no effects, so a group in which a command fails or takes long is
 * evaluated again, up to that command.
 *
 * <p>The attempts of blocked clients form groups too, as long as each finds data and no other client waits for its keys.
 */
public final class WriteGroups {
    /** A group ends once its replies and the new rows of its keys have this size. Its time slice bounds its pages. */
    static final int BYTES_MAX = 256 << 10;

    /** The workers of a reliable queue move its elements to a second list. */
    public static final int KEYS_MAX = 2;

    private final CommandRunner commands;
    private final Committer committer;
    private final GroupEvaluator consistencyGroup;
    private final AccessTimes accessTimes;

    WriteGroups(
            CommandRunner commands,
            Committer committer,
            GroupEvaluator consistencyGroup,
            AccessTimes accessTimes) {
        this.consistencyGroup = consistencyGroup;
        this.commands = commands;
        this.committer = committer;
        this.accessTimes = accessTimes;
    }

    /** Returns the index after the operations that can be in a group with the first one. */
    public static int endOfGroup(List<Operation> operations, int first) {
        int end = first;
        while (end < operations.size() && accepts(operations.get(first), operations.get(end))) {
            end++;
        }
        return end;
    }

    private static boolean accepts(Operation first, Operation next) {
        DataRequest request = next.request();
        if (!(next.action() instanceof CommandAction command)
                || !command.writes()
                || command.keyCount() > KEYS_MAX
                || request.isOrdered() != first.request().isOrdered()
                || request.isOfWaiter() != first.request().isOfWaiter()
                || request.isCrossSlot() != first.request().isCrossSlot()) {
            return false;
        }
        if (request.isOfWaiter()) {
            return !request.isCrossSlot()
                    && command.isIn(first.slot())
                    && next.level() == Level.QUORUM
                    && request.id() != null;
        }
        return request.isCrossSlot()
                ? request.isOrdered()
                        && !command.isLargeForGroup()
                        && isSamePair(first.action().keys(), command.keys())
                        && request.with(Route.Scope.SLOT).isPlain()
                : next.slot() == first.slot() && request.isPlain();
    }

    private static boolean isSamePair(List<byte[]> a, List<byte[]> b) {
        return a.size() == 2
                && b.size() == 2
                && (Arrays.equals(a.get(0), b.get(0)) && Arrays.equals(a.get(1), b.get(1))
                        || Arrays.equals(a.get(0), b.get(1)) && Arrays.equals(a.get(1), b.get(0)));
    }

    /** Executes the first of these operations, and returns how many; 0 if the first one has to run alone. */
    public int execute(long now, List<Operation> operations, PrimaryRole role) {
        IntPredicate mayJoin = index -> mayJoin(now, operations, index, role);
        if (!committer.admitsGroup(now, role)
                || commands.isKnownToBeLong(now, operations.get(0))
                || !mayJoin.test(0)) {
            return 0;
        }
        OperationRows rows = commands.peek(now, role);
        List<Reply> replies = new ArrayList<>(operations.size());
        TimeSliceBudget budget = new TimeSliceBudget();
        Operation first = operations.get(0);
        RowKeyStore ofSlot = new RowKeyStore(rows, budget::isExhausted, first.seed());
        GroupStore ofPair = first.request().isCrossSlot()
                ? consistencyGroup.newStore(now, first, ofSlot, budget::isExhausted)
                : null;
        if (!evaluate(operations, mayJoin, ofPair == null ? ofSlot : ofPair, budget, replies)) {
            return replies.size() < 2
                    ? 0
                    : execute(now, operations.subList(0, replies.size()), role);
        }

        List<SlotBuffer> others = ofPair == null ? List.of() : ofPair.others();
        for (SlotBuffer other : others) {
            if (!committer.admitsGroup(now, other.role())) {
                return 0;
            }
            other.rows().forEachKey(key -> accessTimes.recordAccess(now, key));
        }
        rows.forEachKey(key -> accessTimes.recordAccess(now, key));
        committer.commitGroup(operations, role, rows, others, replies);
        return replies.size();
    }

    /** An attempt that has run before must get its stored reply, which it does when it runs alone. */
    private boolean mayJoin(long now, List<Operation> operations, int index, PrimaryRole role) {
        Operation next = operations.get(index);
        RequestId id = next.request().id();
        if (id == null) {
            return true;
        }
        for (int i = 0; i < index; i++) {
            if (id.equals(operations.get(i).request().id())) {
                return false;
            }
        }
        return commands.waiterGate().isUncontended(next)
                && committer.admitsIdInGroup(now, next, role, index);
    }

    /** Adds the replies to as many operations as fit into a group. Returns false if the one after these has failed. */
    private boolean evaluate(
            List<Operation> operations,
            IntPredicate mayJoin,
            OperationStore store,
            TimeSliceBudget budget,
            List<Reply> replies) {
        Keyspace keys = Keyspace.forGroup(store);
        boolean isCrossSlot = operations.get(0).request().isCrossSlot();
        boolean areAttempts = operations.get(0).request().isOfWaiter();
        long replyBytes = 0;
        try {
            // Each slot may get cached replies, so it must not be busy, even if it is only read.
            operations.get(0).action().keys().forEach(store::rowsOf);
            for (boolean isLast = false; !isLast; ) {
                CommandAction command = operations.get(replies.size()).command();
                byte[] reply = commands.engine().callInGroup(command, store, keys);
                if (reply == null || areAttempts && mustRunAlone(reply)) {
                    return false;
                }
                replyBytes += reply.length;
                isLast = replies.size() + 1 == operations.size()
                        || budget.isHalfUsed()
                        || replyBytes + store.size().bytesProduced() > BYTES_MAX
                        || !mayJoin.test(replies.size() + 1);
                if (isLast) {
                    keys.flush();
                    store.allRows().forEach(OperationRows::loadReplacedRows);
                } else if (!isRepeatedBy(
                        command, operations.get(replies.size() + 1).command())) {
                    keys.closeCollections();
                }
                if (CommandEvaluator.isTooLarge(store)) {
                    return false;
                }
                Reply ok = Reply.ok().withBlock(reply);
                replies.add(isCrossSlot ? ok.with(OperationReplies.CROSS_SLOT_FIELD, "1") : ok);
            }
        } catch (StoppedException e) {
            return false;
        }
        return true;
    }

    /** An attempt that finds nothing must join the wait queues, and a large element needs memory for its copies. */
    private static boolean mustRunAlone(byte[] replyOfAttempt) {
        return RespValue.isNil(replyOfAttempt) || replyOfAttempt.length > MemoryBudget.SMALL_BYTES;
    }

    /** Another command, such as {@code EXPIRE}, may need the rows of the open collections, and would then end the group. */
    private static boolean isRepeatedBy(CommandAction command, CommandAction next) {
        return command.args().name().equals(next.args().name());
    }
}
