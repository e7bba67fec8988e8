package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.read.KeyPrefetch.Use;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.request.CommandAction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Batches the requests of one event loop turn, to prefetch their data into the CPU cache together.
 * To the rest of the node, the requests have merely arrived later in the turn.
 */
final class PrefetchBatch {
    private static final int KEYS_MAX = 32;

    /** Writes to one collection share more of its pages in a larger batch. */
    private static final int SHARED_KEYS_MAX = 256;

    private final KeyPrefetch prefetch;
    private final List<Operation> batch = new ArrayList<>(KEYS_MAX);
    private int keys;

    // The last batch
    private int lastSlot;
    private int lastSize;
    private int lastKeys;

    /** The limit for the slot of the last batch. It is higher if that has fitted into one time slice. */
    private int keysMaxOfLastSlot = KEYS_MAX;

    PrefetchBatch(KeyPrefetch prefetch) {
        this.prefetch = prefetch;
    }

    /** Adds an operation. Returns whether the batch has space for another one. */
    boolean add(Operation operation) {
        batch.add(operation);
        keys += operation.keys().length;
        return keys < (operation.slot() == lastSlot ? keysMaxOfLastSlot : KEYS_MAX);
    }

    boolean isEmpty() {
        return batch.isEmpty();
    }

    /** Passes on all batched operations, in order. */
    void drainTo(Consumer<Operation> router) {
        if (keys > 1) {
            batch.forEach(this::prefetch);
            prefetch.run();
        }
        lastSlot = batch.get(0).slot();
        lastSize = batch.size();
        lastKeys = keys;
        for (int i = 0; i < batch.size(); i++) {
            router.accept(batch.get(i));
        }
        batch.clear();
        keys = 0;
    }

    /** Takes the number of operations that have shared the last evaluation of the batch. */
    void shared(int count) {
        keysMaxOfLastSlot = count > 1 && count == lastSize
                ? Math.max(KEYS_MAX, Math.min(SHARED_KEYS_MAX, 2 * lastKeys))
                : KEYS_MAX;
    }

    private void prefetch(Operation operation) {
        // A delete often finds nothing to write.
        boolean writes = operation.isWrite()
                && !(operation.action() instanceof CommandAction command
                        && command.args().command().merge() == Declaration.Merge.SUM);
        prefetch.add(operation.key(), writes ? Use.WRITE_AND_REPLY : Use.READ);
        for (int i = 1; i < operation.keys().length; i++) {
            prefetch.add(operation.keys()[i], writes ? Use.WRITE : Use.READ);
        }
    }
}
