package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.RetryState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The requests of one slot that this node has sent to one primary in one term. Those that must be retried wait here until
 * all have returned, so that they keep their order.
 */
final class SlotForwards {

    /** The requests of one client. Positions count the requests that this node has sent. */
    static final class Pipeline {
        final long connection;
        int inFlight;

        @Nullable
        RetryState newestNumbered;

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

    private record Retry(Operation operation, RetryState state, Pipeline pipeline, long position) {
        boolean isTooLate() {
            boolean usesCache = state.number() != 0 && position != pipeline.leftSlotAt;
            return pipeline.isAbandoned
                    || (usesCache ? pipeline.lastUnnumberedWrite : pipeline.lastExecuted)
                            > position;
        }
    }

    final int slot;
    final long term;

    /** Whether no more requests may be sent until these have returned. */
    boolean isClosed;

    /** Most slots have requests of only one client in flight. */
    private final Pipeline first;

    private @Nullable Map<Long, Pipeline> others;
    private @Nullable List<Retry> retries;
    private int inFlight;

    SlotForwards(int slot, long term, long connection) {
        this.slot = slot;
        this.term = term;
        this.first = new Pipeline(connection);
    }

    /** Counts a new request of this client. */
    Pipeline add(long connection) {
        Pipeline pipeline = first;
        if (connection != first.connection) {
            others = others == null ? new LinkedHashMap<>() : others;
            pipeline = others.computeIfAbsent(connection, Pipeline::new);
        }
        inFlight++;
        pipeline.inFlight++;
        return pipeline;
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

    /** Counts a request that has returned. Returns whether it was the last one. */
    boolean remove(Pipeline pipeline) {
        if (--pipeline.inFlight == 0 && others != null) {
            others.remove(pipeline.connection);
        }
        return --inFlight == 0;
    }

    void addRetry(Operation operation, RetryState state, Pipeline pipeline, long position) {
        isClosed = true;
        retries = retries == null ? new ArrayList<>() : retries;
        retries.add(new Retry(operation.with(state), state, pipeline, position));
    }

    void abandon(long connection) {
        Pipeline sending = pipelineOf(connection);
        if (sending != null) {
            sending.isAbandoned = true;
        }
        if (retries != null) {
            retries.forEach(
                    retry -> retry.pipeline.isAbandoned |= retry.pipeline.connection == connection);
        }
    }

    boolean hasRetries() {
        return retries != null;
    }

    boolean hasTransaction() {
        return retries != null
                && retries.stream().anyMatch(retry -> retry.position == retry.pipeline.leftSlotAt);
    }

    /**
     * Removes and returns the requests that would take effect after their client has given up, or after a later one of
     * their pipeline. If both are numbered,
     * the reply cache prevents that instead.
     */
    List<Operation> removeTooLate() {
        List<Retry> all = Objects.requireNonNull(retries);
        List<Operation> tooLate =
                all.stream().filter(Retry::isTooLate).map(Retry::operation).toList();
        all.removeIf(Retry::isTooLate);
        return tooLate;
    }

    /** Returns the requests to retry, in order. */
    Deque<Operation> takeRetries() {
        Deque<Operation> ordered = new ArrayDeque<>();
        List<Retry> all = Objects.requireNonNull(retries);
        all.sort(Comparator.comparingLong(Retry::position));
        for (Retry retry : all) {
            Pipeline pipeline = retry.pipeline;
            if (pipeline.lastWrite >= retry.position) {
                retry.state.lookUpSince(term);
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
