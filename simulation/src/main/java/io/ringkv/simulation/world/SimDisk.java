package io.ringkv.simulation.world;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.core.StoredRows;
import io.ringkv.node.core.StoredStates;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.port.DiskEvents;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.simulation.settings.SimSettings;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A machine's disk. Written rows survive the process, and synced rows survive a power cut. A power cut also keeps a
 * random prefix of the unsynced rows, as a log does.
 */
public final class SimDisk implements NodeDisk {
    /** Receives each key's row that is on the disk. */
    @FunctionalInterface
    public interface Stored {
        /** @param row null if the row was removed */
        void stored(int slot, byte[] key, byte @Nullable [] row, boolean synced);
    }

    private final World world;
    private final SimHost host;
    private final SimSettings settings;
    private final SimStore store;
    private final SimIndexes indexes = new SimIndexes();
    private @Nullable View view;
    private @Nullable View delayedView;
    private Catalog catalog = Catalog.UNKNOWN;
    private long lastRegistered;
    private List<Long> startedSince = List.of();
    private long syncDelayNanos;
    private boolean markedSuspect;
    private BooleanSupplier syncFails = () -> false;
    private boolean corruptionReported;
    private boolean damaged;
    private Consumer<String> onCorruption = why -> {};

    /** @param stored receives each key's row, when it is written and when it is synced */
    public SimDisk(World world, SimHost host, SimSettings settings, Stored stored) {
        this.store = new SimStore(settings, stored);
        this.world = world;
        this.host = host;
        this.settings = settings;
    }

    /** Returns how many rows were read by key or by a scan of one slot. */
    public long rowsRead() {
        return store.rowsRead();
    }

    /** Returns the store for the next process on this disk. Opening it syncs what the previous process wrote. */
    public KeyValueStore store() {
        syncAll();
        if (store.writesSlotStatePerBatch() && !damaged) {
            StoredStates.requireMatchesRows(store);
        }
        return store;
    }

    /** Returns the rows that the next process on this disk would read, with their deltas applied. */
    public RowCursor scan(RowSpace space) {
        return StoredRows.scanAll(store(), space);
    }

    public SimIndexes indexes() {
        return indexes;
    }

    public long viewEpoch() {
        return view == null ? 0 : view.epoch();
    }

    /** Returns {@link View#none} if there is no view on the disk. */
    public View newestView() {
        return view == null ? View.none() : view;
    }

    public byte @Nullable [] view() {
        return view == null ? null : ViewCodec.encode(view);
    }

    /** Cuts the power. Returns true if written changes were lost. */
    public boolean powerCut() {
        indexes.loseLastCommits();
        return store.powerCut(world.machines());
    }

    /** Ensures that no unsynced change survives a power cut. Otherwise, a random prefix does. */
    public void loseUnsynced() {
        store.loseUnsynced();
    }

    /** Ensures that every change so far survives a power cut. */
    public void syncAll() {
        store.sync();
    }

    /**
     * A snapshot of the disk, for {@link #restore}. Like data from old releases, it has neither a key index nor slot
     * states.
     */
    public record Copy(
            MemoryStore store, @Nullable View view, long lastRegistered, List<Long> startedSince) {}

    Copy copy() {
        MemoryStore rows = store.copyRows();
        StoredStates.drop(rows);
        return new Copy(rows, view, lastRegistered, startedSince);
    }

    /** Restores an old copy, as an operator might. */
    void restore(Copy copy) {
        store.restore(copy.store);
        view = copy.view;
        lastRegistered = copy.lastRegistered;
        startedSince = copy.startedSince;
        markedSuspect = false;
    }

    /** Puts a new disk into the same machine. */
    void wipe() {
        store.restore(new MemoryStore());
        view = null;
        indexes.wipe();
        catalog = Catalog.UNKNOWN;
        lastRegistered = 0;
        startedSince = List.of();
        markedSuspect = false;
    }

    @Override
    public void saveView(View next) {
        afterSync(syncNanos(), () -> {
            persistView(next);
            host.deliver(actor -> ((DiskEvents) actor).viewSaved(host.clock(), next.epoch()));
        });
    }

    private long syncNanos() {
        return settings.syncNanos(world.network());
    }

    /** Runs the action after a sync of this duration, unless the sync fails or the process exits first. */
    private void afterSync(long nanos, Runnable action) {
        host.later(nanos, () -> {
            if (syncFails.getAsBoolean()) {
                syncFails = () -> false;
            } else {
                action.run();
            }
        });
    }

    @Override
    public void saveCatalog(Catalog next) {
        // A fixed time keeps the saves in their order.
        host.later(settings.cluster().syncNanosMax(), () -> {
            catalog = next;
            host.deliver(actor -> ((DiskEvents) actor).catalogSaved(host.clock(), next));
        });
    }

    /** Returns the users that the next process on this disk enforces from its start. */
    public Catalog catalog() {
        return catalog;
    }

    /** With rule E3 disabled, promises need not survive a crash: the disk lags one view behind. */
    private void persistView(View next) {
        view = settings.rules().isEnabled(Rule.E3) ? next : delayedView;
        delayedView = next;
    }

    /** @param listener receives the reason when a process reports corrupt rows; the process then exits */
    public void onCorruption(Consumer<String> listener) {
        onCorruption = listener;
    }

    @Override
    public void markSuspectAndExit(StoreException why) {
        host.later(syncNanos(), () -> {
            corruptionReported = true;
            onCorruption.accept(String.valueOf(why.getMessage()));
        });
    }

    /** Silently removes a row. */
    public void loseRow(int slot, byte[] key) {
        damage(batch -> batch.delete(RowSpace.DATA, slot, key));
    }

    /** Returns a copy of the key's present row. */
    public byte[] row(int slot, byte[] key) {
        return Objects.requireNonNull(findRow(slot, key)).clone();
    }

    public byte @Nullable [] findRow(int slot, byte[] key) {
        return store.get(RowSpace.DATA, slot, key);
    }

    /** Silently replaces a row by an older one. */
    public void revertRow(int slot, byte[] key, byte[] olderRow) {
        damage(batch -> batch.put(RowSpace.DATA, slot, key, olderRow));
    }

    /** Silently flips one bit of a row. */
    public void flipBit(int slot, byte[] key, int bit) {
        byte[] row = row(slot, key);
        row[bit / 8] ^= (byte) (1 << bit % 8);
        damage(batch -> batch.put(RowSpace.DATA, slot, key, row));
    }

    private void damage(Consumer<StoreBatch> change) {
        damaged = true;
        store.damage(change);
    }

    /**
     * Returns the store's health at startup. A suspect store stays suspect across restarts, until it is in sync again.
     */
    public StoreHealth healthAtStart(StoreHealth health) {
        markedSuspect |= corruptionReported || health == StoreHealth.SUSPECT;
        corruptionReported = false;
        return health == StoreHealth.INTACT && markedSuspect ? StoreHealth.SUSPECT : health;
    }

    public void markInSync() {
        markedSuspect = false;
    }

    /** Records an incarnation before it registers, and returns the others since the last that has. */
    public List<Long> markStarted(long incarnation) {
        List<Long> others = startedSince;
        startedSince = Stream.concat(others.stream(), Stream.of(incarnation)).toList();
        return others;
    }

    public long lastRegistered() {
        return lastRegistered;
    }

    @Override
    public void registered(long incarnation, boolean suspect) {
        host.later(syncNanos(), () -> {
            lastRegistered = incarnation;
            startedSince = List.of();
            markedSuspect |= suspect;
        });
    }

    /**
     * @param fails is called at each sync until it returns true; the sync has then failed, and the process has exited
     */
    public void failSync(BooleanSupplier fails) {
        syncFails = fails;
    }

    @Override
    public void sync(long batch) {
        long batches = store.batchesWritten();
        afterSync(syncDelayNanos + syncNanos(), () -> {
            store.syncUpTo(batches);
            host.deliver(actor -> ((DiskEvents) actor).synced(host.clock(), batch));
        });
    }

    /** Where every write is synced, syncs overlap on a slow disk and with every third seed. They then overtake each other. */
    @Override
    public int concurrentSyncs() {
        boolean overlaps = syncDelayNanos > 0 || settings.seed() % 3 == 2;
        return overlaps && settings.cluster().durability() == Durability.FSYNC ? 4 : 1;
    }

    /** Makes each sync of the store take this much longer. */
    public void delaySyncs(long nanos) {
        syncDelayNanos = nanos;
    }
}
