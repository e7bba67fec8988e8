package io.ringkv.node.core.serving;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.rows.Rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Batches the requests of one event loop turn, to prefetch their data into the CPU cache together. Served one by one,
 * each request has several cache misses, which are half the cost of a GET. In the short loops here no read depends on
 * the one before, so the misses overlap. To the rest of the node, the requests have merely arrived later in the turn.
 */
final class PrefetchBatch {
    private static final int BATCH_MAX = 32;

    private final RoleTable roles;
    private final Rows rows;
    private final List<Operation> batch = new ArrayList<>(BATCH_MAX);

    /** Accumulates the results of prefetches, so that the JIT compiler does not eliminate the reads. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    PrefetchBatch(RoleTable roles, Rows rows) {
        this.roles = roles;
        this.rows = rows;
    }

    /** Adds an operation. Returns whether the batch has space for another one. */
    boolean add(Operation operation) {
        batch.add(operation);
        return batch.size() < BATCH_MAX;
    }

    boolean isEmpty() {
        return batch.isEmpty();
    }

    /** Passes all batched operations to the consumer, in order. */
    void drainTo(Consumer<Operation> consumer) {
        if (batch.size() > 1) {
            prefetch();
        }
        for (int i = 0; i < batch.size(); i++) {
            consumer.accept(batch.get(i));
        }
        batch.clear();
    }

    private void prefetch() {
        long read = 0;
        for (int i = 0; i < batch.size(); i++) {
            Operation operation = batch.get(i);
            PrimaryRole role = roles.of(operation.slot());
            read += role == null ? 0 : role.prefetch() + rows.prefetchBucket(operation.key());
        }
        for (int i = 0; i < batch.size(); i++) {
            Operation operation = batch.get(i);
            PrimaryRole role = roles.of(operation.slot());
            if (role != null) {
                read += rows.prefetchRow(operation.key());
                read += operation.isWrite() ? role.prefetchForWrite() : 0;
            }
        }
        prefetchSink += read;
    }
}
