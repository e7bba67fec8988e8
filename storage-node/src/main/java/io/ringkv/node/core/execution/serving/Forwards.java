package io.ringkv.node.core.execution.serving;

import io.ringkv.model.actor.RetryQueue;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.RetryState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The requests that this node has sent to one primary: those for one slot in one term, or those of one client for the
 * consistency group. Those that must be retried wait here until all have returned, so that they keep their order.
 */
final class Forwards {

    /** The requests of one client. Positions count the requests that this node has sent. */
    static final class Pipeline {
        final long connection;
        int inFlight;

        @Nullable
        RetryState newestNumbered;

        /** The newest numbered request, until its reply has been accepted. */
        @Nullable
        Forward newestInFlight;

        boolean hasRetries;

        // The positions of the newest requests that took effect, or may have.
        private long lastExecuted = -1;
        private long lastWrite = -1;
        private long lastUnnumberedWrite = -1;

        /** The position of a request that has returned to become a cross-slot transaction. */
        long leftSlotAt = Long.MAX_VALUE;

        private boolean isAbandoned;

        private Pipeline(long connection) {
            this.connection = connection;
        }

        void mayHaveExecuted(long position, boolean isWrite, boolean isNumbered) {
            lastExecuted = Math.max(lastExecuted, position);
            if (isWrite) {
                lastWrite = Math.max(lastWrite, position);
                lastUnnumberedWrite =
                        isNumbered ? lastUnnumberedWrite : Math.max(lastUnnumberedWrite, position);
            }
        }
    }

    /** One attempt at a request. */
    static class Forward extends RetryQueue.Entry<Forward> {
        final RetryState state;
        final Pipeline pipeline;
        final long position;
        final long term;

        /** Once the attempt has failed, the operation of the next one. */
        Operation operation;

        Forward(
                Operation operation,
                RetryState state,
                Pipeline pipeline,
                long position,
                long term) {
            this.term = term;
            this.operation = operation;
            this.state = state;
            this.pipeline = pipeline;
            this.position = position;
        }

        private boolean hasLeftSlot() {
            return position == pipeline.leftSlotAt;
        }

        private boolean isTooLate() {
            boolean usesCache = state.number() != 0 && !hasLeftSlot();
            return pipeline.isAbandoned
                    || (usesCache ? pipeline.lastUnnumberedWrite : pipeline.lastExecuted)
                            > position;
        }
    }

    /** Stands for the consistency group in place of a slot. */
    static final int GROUP = -1;

    final int slot;
    final long term;

    /** Runs when the last request has returned. */
    final Consumer<Forwards> onReturned;

    /** Whether no more requests may be sent until these have returned. */
    boolean isClosed;

    /** Most slots have requests of only one client in flight. */
    private final Pipeline first;

    private @Nullable Map<Long, Pipeline> others;
    private final RetryQueue<Forward> queue = new RetryQueue<>();

    Forwards(int slot, long term, long connection, Consumer<Forwards> onReturned) {
        this.onReturned = onReturned;
        this.slot = slot;
        this.term = term;
        this.first = new Pipeline(connection);
    }

    static Forwards toGroup(long connection, Consumer<Forwards> onReturned) {
        return new Forwards(GROUP, 0, connection, onReturned);
    }

    /** Returns the pipeline for a new request of this client. */
    Pipeline openPipeline(long connection) {
        if (connection == first.connection) {
            return first;
        }
        others = others == null ? new LinkedHashMap<>() : others;
        return others.computeIfAbsent(connection, Pipeline::new);
    }

    void add(Forward sent) {
        sent.pipeline.inFlight++;
        isClosed |= sent.state.runsAlone();
        queue.addSent(sent);
    }

    private @Nullable Pipeline pipelineOf(long connection) {
        return connection == first.connection
                ? first
                : others == null ? null : others.get(connection);
    }

    boolean hasRequestsOf(long connection) {
        Pipeline pipeline = pipelineOf(connection);
        return pipeline != null && pipeline.inFlight > 0;
    }

    void remove(Forward completed) {
        queue.remove(completed);
        leave(completed.pipeline);
    }

    void retryLater(Forward failed, Operation next) {
        isClosed = true;
        failed.pipeline.hasRetries = true;
        failed.operation = next.withRetryState(failed.state);
        queue.markFailed(failed);
        leave(failed.pipeline);
    }

    private void leave(Pipeline pipeline) {
        if (--pipeline.inFlight == 0 && others != null) {
            others.remove(pipeline.connection);
        }
    }

    boolean hasInFlight() {
        return queue.hasInFlight();
    }

    void abandon(long connection) {
        Pipeline sending = pipelineOf(connection);
        if (sending != null) {
            sending.isAbandoned = true;
        }
        if (hasRetries()) {
            queue.toList()
                    .forEach(retry ->
                            retry.pipeline.isAbandoned |= retry.pipeline.connection == connection);
        }
    }

    boolean hasRetries() {
        return queue.hasFailures();
    }

    boolean hasTransaction() {
        return queue.toList().stream().anyMatch(Forward::hasLeftSlot);
    }

    /**
     * Removes and returns the requests that would take effect after their client has given up, or after a later one of
     * their pipeline. If both are numbered,
     * the reply cache prevents that instead.
     */
    List<Operation> removeTooLate() {
        List<Forward> tooLate =
                queue.toList().stream().filter(Forward::isTooLate).toList();
        tooLate.forEach(queue::remove);
        return tooLate.stream().map(each -> each.operation).toList();
    }

    /** Returns the requests to retry, in order, once none is in flight. They are routed again, and so leave this queue. */
    Deque<Operation> takeRetries() {
        Deque<Operation> ordered = new ArrayDeque<>();
        for (Forward retry : queue.toList()) {
            Pipeline pipeline = retry.pipeline;
            if (pipeline.lastWrite >= retry.position) {
                retry.state.lookUpSince(retry.term);
            }
            if (retry.position > pipeline.leftSlotAt) {
                // A pipeline of such scripts would otherwise be sent again for each of them.
                retry.state.runAlone();
            }
            ordered.add(retry.operation);
        }
        return ordered;
    }
}
