package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.port.Percentiles;
import io.ringkv.node.port.RecentTimes;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The requests that wait until their slot is served, in order of arrival. The class also measures how long slots made
 * clients wait: during term recovery, during moves, while the primary was unreachable, or while a long script ran.
 */
final class HeldSlots implements StatsSource {
    private static final class Queue {
        final Deque<Operation> waiting = new ArrayDeque<>();
        long since;
        boolean hasBlockedOperation;
    }

    /** The queues by slot. An empty queue is kept for reuse. */
    private final @Nullable Queue[] queues = new Queue[SlotSet.SLOTS];

    private final BitSet held = new BitSet(SlotSet.SLOTS);

    private final RecentTimes times = new RecentTimes();

    /** Adds an operation after all others of its slot. */
    void add(long now, Operation operation) {
        hold(now, operation.slot()).waiting.add(operation);
    }

    /** Like {@link #add}, and keeps the later operations of the slot from overtaking this one in the current retry. */
    void addBlocking(long now, Operation operation) {
        add(now, operation);
        hold(now, operation.slot()).hasBlockedOperation = true;
    }

    boolean isBlocked(int slot) {
        return isHeld(slot) && Objects.requireNonNull(queues[slot]).hasBlockedOperation;
    }

    /** Adds operations at the front of their queues, keeping their order, because they arrived earlier. */
    void addFirst(long now, Deque<Operation> operations) {
        while (!operations.isEmpty()) {
            Operation last = operations.removeLast();
            hold(now, last.slot()).waiting.addFirst(last);
        }
    }

    private Queue hold(long now, int number) {
        Queue queue = queues[number];
        if (queue == null) {
            queue = new Queue();
            queues[number] = queue;
        }
        if (!held.get(number)) {
            held.set(number);
            queue.since = now;
        }
        return queue;
    }

    boolean isHeld(int slot) {
        return held.get(slot);
    }

    /** Dequeues each waiting operation once, in order. The consumer may {@link #add} it again. */
    void retry(long now, Consumer<Operation> dispatch) {
        for (int number = held.nextSetBit(0); number >= 0; number = held.nextSetBit(number + 1)) {
            Queue queue = Objects.requireNonNull(queues[number]);
            queue.hasBlockedOperation = false;
            for (int left = queue.waiting.size(); left > 0; left--) {
                dispatch.accept(queue.waiting.remove());
            }
            if (queue.waiting.isEmpty()) {
                held.clear(number);
                times.record(now - queue.since);
            }
        }
    }

    /** Removes and returns the waiting operations of a connection. */
    List<Operation> remove(long connection) {
        List<Operation> removed = new ArrayList<>();
        for (int number = held.nextSetBit(0); number >= 0; number = held.nextSetBit(number + 1)) {
            Objects.requireNonNull(queues[number])
                    .waiting
                    .removeIf(queued -> queued.connection() == connection && removed.add(queued));
        }
        return removed;
    }

    /** Records the wait of requests that were in flight when their slot's term ended, from the first one's arrival. */
    void recordWait(long nanos) {
        times.record(nanos);
    }

    @Override
    public Reply addStats(Reply stats) {
        Percentiles recent = times.percentiles();
        return stats.withItem(StatsSource.count("slot-holds", recent.count()))
                .withItem(StatsSource.count("slot-hold-p50-us", recent.p50Micros()))
                .withItem(StatsSource.count("slot-hold-p99-us", recent.p99Micros()))
                .withItem(StatsSource.count("slot-hold-max-us", recent.maxMicros()));
    }
}
