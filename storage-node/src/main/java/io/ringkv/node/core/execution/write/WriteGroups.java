package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.script.StoppedException;

import java.util.ArrayList;
import java.util.List;

/**
 * Executes consecutive Redis writes to one slot as a single operation, so that a row or page that several of them change
 * is stored and replicated once. Each gets its own reply when the whole group is committed. An evaluation has no effects,
 * so a group in which a command fails or takes long is evaluated again, up to that command.
 */
public final class WriteGroups {
    /** A group ends once its replies and the new rows of its keys have this size. Its time slice bounds its pages. */
    static final int BYTES_MAX = 256 << 10;

    /** The workers of a reliable queue move its elements to a second list. */
    public static final int KEYS_MAX = 2;

    private final CommandRunner commands;
    private final Committer committer;
    private final AccessTimes accessTimes;

    WriteGroups(CommandRunner commands, Committer committer, AccessTimes accessTimes) {
        this.commands = commands;
        this.committer = committer;
        this.accessTimes = accessTimes;
    }

    /** Returns the index after the operations that can be in a group with the first one. */
    public static int endOfGroup(List<Operation> operations, int first) {
        int slot = operations.get(first).slot();
        boolean isOrdered = operations.get(first).request().isOrdered();
        int end = first;
        while (end < operations.size()
                && operations.get(end).slot() == slot
                && operations.get(end).request().isOrdered() == isOrdered
                && accepts(operations.get(end))) {
            end++;
        }
        return end;
    }

    private static boolean accepts(Operation operation) {
        return operation.action() instanceof CommandAction command
                && command.writes()
                && command.keyCount() <= KEYS_MAX
                && operation.request().isPlain();
    }

    /** Executes the first of these operations, and returns how many; 0 if the first one has to run alone. */
    public int execute(long now, List<Operation> operations, PrimaryRole role) {
        if (!committer.admitsGroup(now, role) || commands.isKnownToBeLong(now, operations.get(0))) {
            return 0;
        }
        OperationRows rows = commands.peek(now, role);
        List<Reply> replies = new ArrayList<>(operations.size());
        if (!evaluate(operations, rows, replies)) {
            return replies.size() < 2
                    ? 0
                    : execute(now, operations.subList(0, replies.size()), role);
        }

        rows.forEachKey(key -> accessTimes.recordAccess(now, key));
        committer.commitGroup(operations, role, rows, replies);
        return replies.size();
    }

    /** Adds the replies to as many operations as fit into a group. Returns false if the one after these has failed. */
    private boolean evaluate(List<Operation> operations, OperationRows rows, List<Reply> replies) {
        TimeSliceBudget budget = new TimeSliceBudget();
        RowKeyStore store =
                new RowKeyStore(rows, budget::isExhausted, operations.get(0).seed());
        PageBuffer pages = new PageBuffer(store);
        long replyBytes = 0;
        try {
            for (boolean isLast = false; !isLast; ) {
                CommandAction command = operations.get(replies.size()).command();
                byte[] reply = commands.engine().callInGroup(command, store, pages);
                if (reply == null) {
                    return false;
                }
                replyBytes += reply.length;
                isLast = replies.size() + 1 == operations.size()
                        || budget.isHalfUsed()
                        || replyBytes + rows.bytesProduced() > BYTES_MAX;
                if (isLast) {
                    pages.flush();
                    rows.loadReplacedRows();
                }
                if (CommandEvaluator.isTooLarge(store)) {
                    return false;
                }
                replies.add(Reply.ok().withBlock(reply));
            }
        } catch (StoppedException e) {
            return false;
        }
        return true;
    }
}
