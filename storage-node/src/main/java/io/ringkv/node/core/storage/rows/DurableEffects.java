package io.ringkv.node.core.storage.rows;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.port.NodeDisk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Defers the effects of an event loop turn, such as acknowledgements, until the turn's rows are as durable as
 * configured. With {@link Durability#FSYNC} many turns share one sync (group commit).
 */
public final class DurableEffects {
    private record Waiting(long batch, List<Runnable> effects) {}

    private final Rows rows;
    private final NodeDisk disk;
    private final Durability durability;
    private final long syncIntervalNanos;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private List<Runnable> effects = new ArrayList<>();
    private List<Runnable> effectsAfterSync = new ArrayList<>();
    private long written;
    private long synced;
    private long lastRequested;
    private int syncsInFlight;
    private long lastSyncAt;

    public DurableEffects(Rows rows, NodeDisk disk, NodeConfig config) {
        this.rows = rows;
        this.disk = disk;
        this.durability = config.durability();
        this.syncIntervalNanos = config.timing().syncIntervalNanos();
    }

    /** Runs the effect when everything that this turn writes is durable as configured. */
    public void afterTurn(Runnable effect) {
        effects.add(effect);
    }

    /** Runs the effect when everything that this turn writes is on the disk, whatever durability is configured. */
    public void afterSync(Runnable effect) {
        effectsAfterSync.add(effect);
    }

    public void endTurn(long now) {
        written = rows.flush();
        effectsAfterSync = runOrDeferUntilSync(now, effectsAfterSync);
        if (durability == Durability.FSYNC) {
            effects = runOrDeferUntilSync(now, effects);
            startSync(now);
            return;
        }
        if (durability == Durability.INTERVAL && now - lastSyncAt >= syncIntervalNanos) {
            startSync(now);
        }
        run(effects);
    }

    /** Runs the effects, or queues them until the next sync. Returns the list for further effects. */
    private List<Runnable> runOrDeferUntilSync(long now, List<Runnable> collected) {
        if (written <= synced) {
            run(collected);
            return collected;
        }
        if (collected.isEmpty()) {
            return collected;
        }
        waiting.add(new Waiting(written, collected));
        startSync(now);
        return new ArrayList<>();
    }

    private static void run(List<Runnable> effects) {
        if (!effects.isEmpty()) {
            effects.forEach(Runnable::run);
            effects.clear();
        }
    }

    private void startSync(long now) {
        if (written > lastRequested && syncsInFlight < disk.concurrentSyncs()) {
            syncsInFlight++;
            lastRequested = written;
            lastSyncAt = now;
            disk.sync(written);
        }
    }

    /** A sync covers all earlier batches, so it need not wait for the syncs that it has overtaken. */
    public void synced(long now, long batch) {
        syncsInFlight--;
        synced = Math.max(synced, batch);
        while (!waiting.isEmpty() && waiting.peek().batch <= batch) {
            run(waiting.remove().effects);
        }
        if (durability == Durability.FSYNC || !waiting.isEmpty()) {
            startSync(now);
        }
    }
}
