package io.ringkv.node.core.execution.write;

import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.request.RunAction;

import java.util.function.LongSupplier;

/** Measures the load from which the coordinator decides whether to colocate database 0. */
public final class LoadMeter {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final LongSupplier cpuNanos;
    private ShardLoad lastSecond = ShardLoad.NONE;
    private long transactions;
    private long otherRequests;
    private boolean hasStarted;
    private long startedAt;
    private long cpuNanosAtStart;

    // The newest ordered request of this turn
    private long lastConnection;
    private int lastSlot = -1;

    public LoadMeter(LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
    }

    /** Counts on the client's node, which sees a transaction once, however often it is retried; or in the consistency group. */
    public void countTransaction(int slot) {
        transactions += slot < Slots.COUNT ? 1 : 0;
    }

    /** Counts a request as a transaction instead, because it has turned out to need several slots. */
    void recountAsTransaction(int slot) {
        countRequests(slot, -1);
        countTransaction(slot);
    }

    /** Like {@link #countOrdered(long, int, int)}. In a run, a command on several slots counts once. */
    public void countOrdered(Operation operation, int openSlot) {
        if (!(operation.action() instanceof RunAction run)) {
            countOrdered(operation.connection(), operation.slot(), openSlot);
            return;
        }
        Key[] keys = operation.keys();
        int key = 0;
        for (int i = 0; i < run.parts().size(); i++) {
            long before = transactions;
            int end = Math.min(keys.length, key + run.parts().get(i).keyCount());
            for (; key < end; key++) {
                countOrdered(operation.connection(), keys[key].slot(), openSlot);
            }
            transactions = Math.min(transactions, before + 1);
        }
    }

    /**
     * Counts an ordered request as a transaction if it follows one for another slot in its pipeline, because it would have
     * to wait for that one while database 0 is spread. Call it on the client's node.
     *
     * @param openSlot the slot of the connection's newest request that has no reply yet; -1 if there is none
     */
    void countOrdered(long connection, int slot, int openSlot) {
        // A request that is executed at once is never open, but its client has no reply before the
        // turn ends.
        int previous = lastSlot >= 0 && connection == lastConnection ? lastSlot : openSlot;
        if (previous >= 0 && previous != slot) {
            countTransaction(slot);
        }
        lastConnection = connection;
        lastSlot = slot;
    }

    public void endTurn() {
        lastSlot = -1;
    }

    /** Counts on the primary. */
    public void countRequests(int slot, int count) {
        otherRequests += slot < Slots.COUNT ? count : 0;
    }

    public void countRequests(Operation executed) {
        countRequests(executed.slot(), executed.commandCount());
    }

    public void tick(long now) {
        long elapsed = now - startedAt;
        if (hasStarted && elapsed < SECOND_NANOS) {
            return;
        }
        long cpu = cpuNanos.getAsLong();
        if (hasStarted) {
            lastSecond = new ShardLoad(
                    per(elapsed, transactions * SECOND_NANOS),
                    per(elapsed, otherRequests * SECOND_NANOS),
                    per(elapsed, 100 * (cpu - cpuNanosAtStart)));
        }
        hasStarted = true;
        startedAt = now;
        cpuNanosAtStart = cpu;
        transactions = 0;
        otherRequests = 0;
    }

    private static long per(long elapsed, long amount) {
        return Math.max(0, (amount + elapsed / 2) / elapsed);
    }

    public ShardLoad lastSecond() {
        return lastSecond;
    }
}
