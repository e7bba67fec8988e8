package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.read.ReadCounts;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.HashedKeys;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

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
 * <p>A run is a group of its own, on any slots of the consistency group. Runs that start in the same slot can share one.
 *
 * <p>The attempts of blocked clients form groups too, as long as each finds data and no other client waits for its keys.
 */
public final class WriteGroups {
    /** A group ends once its replies and the new rows of its keys have this size. Its time slice bounds its pages. */
    static final int BYTES_MAX = RunAction.REPLY_BYTES_MAX;

    /** The workers of a reliable queue move its elements to a second list. */
    public static final int KEYS_MAX = 2;

    private final CommandRunner commands;
    private final Committer committer;
    private final GroupEvaluator consistencyGroup;
    private final AccessTimes accessTimes;
    private final ReadCounts readCounts;
    private @Nullable Command lastCommand;

    WriteGroups(
            CommandRunner commands,
            Committer committer,
            GroupEvaluator consistencyGroup,
            AccessTimes accessTimes,
            ReadCounts readCounts) {
        this.readCounts = readCounts;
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
        if (first.request().isRun() || request.isRun()) {
            return first.request().isRun()
                    && request.isRun()
                    && request.isOrdered()
                    && next.isWrite()
                    && next.slot() == first.slot();
        }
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
                        && request.database() == 0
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

    /** Executes the first of these operations, and returns how many; 0 if the first one has to run alone, or is a run that must be split. */
    public int execute(long now, List<Operation> operations, PrimaryRole role) {
        IntPredicate mayJoin = index -> mayJoin(now, operations, index, role);
        Operation first = operations.get(0);
        boolean isAdmitted =
                first.isWrite() ? committer.admitsGroup(now, role) : committer.admitsReadGroup();
        if (!isAdmitted || commands.isKnownToBeLong(now, first) || !mayJoin.test(0)) {
            return 0;
        }

        OperationRows rows = commands.peek(now, role);
        List<Reply> replies = new ArrayList<>(operations.size());
        TimeSliceBudget budget = new TimeSliceBudget();
        RowKeyStore ofSlot = new RowKeyStore(rows, budget::isExhausted, first.seed());
        GroupStore ofSlots = first.request().isCrossSlot() || first.request().isRun()
                ? consistencyGroup.newStore(now, first, ofSlot, budget::isExhausted)
                : null;
        Runnable uncountReads = readCounts.undo();
        if (!evaluate(
                now, operations, mayJoin, ofSlots == null ? ofSlot : ofSlots, budget, replies)) {
            uncountReads.run();
            return replies.size() < 2
                    ? 0
                    : execute(now, operations.subList(0, replies.size()), role);
        }

        List<SlotBuffer> others = ofSlots == null ? List.of() : ofSlots.others();
        if (!first.isWrite()) {
            Reply reply = replies.get(0);
            committer.commitRead(
                    first,
                    role,
                    new CommandEvaluator.Decision(rows, reply, List.of(), null, others),
                    reply);
            return 1;
        }
        if (!committer.admitsFurtherSlots(others)) {
            uncountReads.run();
            return 0;
        }
        if (!first.request().isRun()) {
            others.forEach(
                    other -> other.rows().forEachKey(key -> accessTimes.recordAccess(now, key)));
            rows.forEachKey(key -> accessTimes.recordAccess(now, key));
        }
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
            long now,
            List<Operation> operations,
            IntPredicate mayJoin,
            OperationStore store,
            TimeSliceBudget budget,
            List<Reply> replies) {
        Keyspace keys = Keyspace.forGroup(store);
        DataRequest first = operations.get(0).request();
        long replyBytes = 0;
        lastCommand = null;
        try {
            if (!first.isRun()) {
                // Each slot may get cached replies, so it must not be busy, even if it is only
                // read.
                first.action().keys().forEach(store::rowsOf);
            }
            for (boolean isLast = false; !isLast; ) {
                Action action = operations.get(replies.size()).action();
                boolean hasSucceeded = action instanceof RunAction run
                        ? call(
                                now,
                                run,
                                operations.get(replies.size()).keys(),
                                (GroupStore) store,
                                keys)
                        : call((CommandAction) action, keys);
                byte[] reply = commands.engine().executor().takeOutput();
                if (!hasSucceeded || first.isOfWaiter() && mustRunAlone(reply)) {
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
                }
                if (CommandEvaluator.isTooLarge(store)) {
                    return false;
                }
                Reply ok = Reply.ok().withBlock(reply);
                replies.add(
                        first.isCrossSlot() ? ok.with(OperationReplies.CROSS_SLOT_FIELD, "1") : ok);
            }
        } catch (StoppedException e) {
            return false;
        }
        return true;
    }

    private boolean call(CommandAction command, Keyspace keys) {
        commands.engine().executor().beginOutput(command.resp3());
        return call(command.args(), keys);
    }

    private boolean call(
            long now, RunAction run, HashedKeys hashed, GroupStore store, Keyspace keys) {
        commands.engine().executor().beginOutput(run.resp3());

        int from = 0;
        for (int i = 0; i < run.commands().size(); i++) {
            Args command = run.commands().get(i);
            int to = from + command.keys().size();
            for (int key = from; key < to && !command.command().has(Flag.NO_TOUCH); key++) {
                accessTimes.recordAccess(now, hashed.key(key));
            }
            store.expect(hashed, from, to);
            store.commandWrites(command.writes());
            store.countReads(command.writes() ? 0 : to - from, null);
            if (!call(command, keys)) {
                return false;
            }
            from = to;
        }
        return true;
    }

    private boolean call(Args command, Keyspace keys) {
        // Another command, such as EXPIRE, may need the rows of the open collections, and would
        // then end the group.
        if (!command.command().equals(lastCommand)) {
            keys.closeCollections();
        }
        lastCommand = command.command();
        return commands.engine().executor().tryAppend(command, keys, BYTES_MAX);
    }

    /** An attempt that finds nothing must join the wait queues, and a large element needs memory for its copies. */
    private static boolean mustRunAlone(byte[] replyOfAttempt) {
        return RespValue.isNil(replyOfAttempt) || replyOfAttempt.length > MemoryBudget.SMALL_BYTES;
    }
}
