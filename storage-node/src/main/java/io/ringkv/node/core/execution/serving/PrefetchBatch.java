package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.read.KeyPrefetch.Use;
import io.ringkv.node.core.execution.write.WriteGroups;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.request.RunAction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Batches the requests of one event loop turn, to prefetch their data into the CPU cache together.
 * To the rest of the node, the requests have merely arrived later in the turn.
 */
final class PrefetchBatch {
    private static final int BATCH_MAX = 32;

    /** Writes to one collection share more of its pages in a larger group. */
    private static final int GROUP_MAX = 256;

    private final KeyPrefetch prefetch;
    private final List<Operation> batch = new ArrayList<>(BATCH_MAX);

    /** The slot of the last batch if that was one group, and so has fitted into one time slice; else -1. */
    private int groupSlot = -1;

    private int groupMax;
    private int commands;

    PrefetchBatch(RoleTable roles, Rows rows) {
        this.prefetch = new KeyPrefetch(roles, rows);
    }

    /** Adds an operation. Returns whether the batch has space for another one. */
    boolean add(Operation operation) {
        batch.add(operation);
        commands += operation.commandCount();
        return commands < (operation.slot() == groupSlot ? groupMax : BATCH_MAX);
    }

    boolean isEmpty() {
        return batch.isEmpty();
    }

    /**
     * Passes on all batched operations, in order.
     *
     * @param group takes writes that can be a group, and returns how many of them it has executed
     * @param single takes every other operation
     */
    void drainTo(ToIntFunction<List<Operation>> group, Consumer<Operation> single) {
        if (commands > 1) {
            prefetch();
        }
        int groupEnd = 0;
        groupSlot = -1;
        for (int next = 0; next < batch.size(); ) {
            groupEnd = next < groupEnd ? groupEnd : WriteGroups.endOfGroup(batch, next);
            int executed =
                    groupEnd - next > 1 ? group.applyAsInt(batch.subList(next, groupEnd)) : 0;
            if (executed == 0) {
                single.accept(batch.get(next));
            } else if (executed == batch.size()) {
                groupSlot = batch.get(0).slot();
                groupMax = Math.max(BATCH_MAX, Math.min(GROUP_MAX, 2 * commands));
            }
            next += Math.max(1, executed);
        }
        batch.clear();
        commands = 0;
    }

    private void prefetch() {
        for (int i = 0; i < batch.size(); i++) {
            Operation operation = batch.get(i);
            if (operation.action() instanceof RunAction run) {
                prefetch.addAll(operation.keys(), run.writes() ? Use.WRITE : Use.READ);
            } else if (i == 0
                    || operation.key().hash() != batch.get(i - 1).key().hash()) {
                prefetch.add(
                        operation.slot(),
                        operation.key(),
                        operation.isWrite() ? Use.WRITE_AND_REPLY : Use.READ);
            }
        }
        prefetch.run();
    }
}
