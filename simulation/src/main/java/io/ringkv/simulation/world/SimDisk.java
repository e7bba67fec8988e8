package io.ringkv.simulation.world;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.StoredStates;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.port.DiskEvents;
import io.ringkv.node.port.FrozenRows;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.simulation.settings.SimSettings;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A machine's disk. Written rows survive the process, and synced rows survive a power cut. A power cut also keeps a
 * random prefix of the unsynced rows, as a log does.
 */
public final class SimDisk implements NodeDisk {
    /** Receives each key's row that is on the disk. */
    @FunctionalInterface
    public interface Stored {
        void stored(int slot, byte[] key, byte[] row, boolean synced);
    }

    private final World world;
    private final SimHost host;
    private final SimSettings settings;
    private MemoryStore durable = new MemoryStore();
    private MemoryStore live = new MemoryStore();
    private final List<Written> unsynced = new ArrayList<>();
    private final Stored stored;
    private @Nullable View view;
    private @Nullable View delayedView;
    private Users users = Users.UNKNOWN;
    private long lastRegistered;
    private boolean markedSuspect;
    private boolean bootedBefore;
    private BooleanSupplier syncFails = () -> false;
    private boolean corruptionReported;
    private boolean damaged;
    private Consumer<String> onCorruption = why -> {};

    /** @param stored receives each key's row, when it is written and when it is synced */
    public SimDisk(World world, SimHost host, SimSettings settings, Stored stored) {
        this.stored = stored;
        this.world = world;
        this.host = host;
        this.settings = settings;
    }

    /** Returns the store for the next process on this disk. Opening it syncs what the previous process wrote. */
    public KeyValueStore store() {
        syncAll();
        bootedBefore = true;
        Store store = new Store();
        if (store.keepsSlotStates() && !damaged) {
            StoredStates.requireMatchesRows(store);
        }
        return store;
    }

    boolean used() {
        return bootedBefore;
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
        int kept = world.machines().nextInt(unsynced.size() + 1);
        boolean lost = kept < unsynced.size();
        for (int i = 0; i < kept; i++) {
            makeDurable(unsynced.get(i));
        }
        unsynced.clear();
        live = copyOf(durable);
        return lost;
    }

    /** Ensures that no unsynced change survives a power cut. Otherwise, a random prefix does. */
    public void loseUnsynced() {
        unsynced.clear();
    }

    /** Ensures that every change so far survives a power cut. */
    public void syncAll() {
        sync(unsynced.size());
    }

    /**
     * A snapshot of the disk, for {@link #restore}. Like data from old releases, it has neither a key index nor slot
     * states.
     */
    public record Copy(MemoryStore store, @Nullable View view, long lastRegistered) {}

    Copy copy() {
        MemoryStore rows = rowsOf(live);
        StoredStates.drop(rows);
        return new Copy(rows, view, lastRegistered);
    }

    /** Restores an old copy, as an operator might. */
    void restore(Copy copy) {
        durable = rowsOf(copy.store);
        live = rowsOf(copy.store);
        unsynced.clear();
        view = copy.view;
        lastRegistered = copy.lastRegistered;
        markedSuspect = false;
    }

    /** Puts a new disk into the same machine. */
    void wipe() {
        durable = new MemoryStore();
        live = new MemoryStore();
        unsynced.clear();
        view = null;
        users = Users.UNKNOWN;
        lastRegistered = 0;
        markedSuspect = false;
        bootedBefore = false;
    }

    private void makeDurable(Written written) {
        durable.write(written.changes);
        written.rows.forEach(row -> stored.stored(row.slot, row.key, row.row, true));
    }

    private static MemoryStore copyOf(MemoryStore from) {
        MemoryStore copy = rowsOf(from);
        StoreBatch batch = copy.newBatch();
        for (int database = 0; database < Slots.DATABASES; database++) {
            try (KeyCursor keys = from.listed(database, null, false)) {
                while (keys.next()) {
                    batch.list(keys.slot(), keys.key());
                }
            }
        }
        copy.write(batch);
        return copy;
    }

    private static MemoryStore rowsOf(MemoryStore from) {
        MemoryStore copy = new MemoryStore();
        StoreBatch batch = copy.newBatch();
        for (RowSpace space : RowSpace.values()) {
            try (RowCursor rows = from.scanAll(space)) {
                while (rows.next()) {
                    batch.put(space, rows.slot(), rows.key(), rows.row());
                }
            }
        }
        copy.write(batch);
        return copy;
    }

    private void sync(int batches) {
        for (int i = 0; i < batches && !unsynced.isEmpty(); i++) {
            makeDurable(unsynced.remove(0));
        }
    }

    @Override
    public void saveView(View next) {
        long generation = host.generation();
        world.after(settings.syncNanos(world.network()), () -> {
            if (host.generation() == generation && syncFails.getAsBoolean()) {
                syncFails = () -> false;
            } else if (host.generation() == generation) {
                keepView(next);
                host.deliver(actor -> ((DiskEvents) actor).viewSaved(host.clock(), next.epoch()));
            }
        });
    }

    @Override
    public void saveUsers(Users next) {
        long generation = host.generation();
        // A fixed time keeps the saves in their order.
        world.after(settings.cluster().syncNanosMax(), () -> {
            if (host.generation() == generation) {
                users = next;
                host.deliver(actor -> ((DiskEvents) actor).usersSaved(host.clock(), next));
            }
        });
    }

    /** Returns the users that the next process on this disk enforces from its start. */
    public Users users() {
        return users;
    }

    /** With rule E3 disabled, promises need not survive a crash: the disk lags one view behind. */
    private void keepView(View next) {
        view = settings.rules().isEnabled(Rule.E3) ? next : delayedView;
        delayedView = next;
    }

    /** @param listener receives the reason when a process reports corrupt rows; the process then exits */
    public void onCorruption(Consumer<String> listener) {
        onCorruption = listener;
    }

    @Override
    public void markSuspectAndExit(StoreException why) {
        long generation = host.generation();
        world.after(settings.syncNanos(world.network()), () -> {
            if (host.generation() == generation) {
                corruptionReported = true;
                onCorruption.accept(String.valueOf(why.getMessage()));
            }
        });
    }

    /** Silently removes a row. */
    public void loseRow(int slot, byte[] key) {
        damage(batch -> batch.delete(RowSpace.DATA, slot, key));
    }

    /** Returns a copy of the key's present row. */
    public byte[] row(int slot, byte[] key) {
        return java.util.Objects.requireNonNull(live.get(RowSpace.DATA, slot, key))
                .clone();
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
        for (MemoryStore store : List.of(live, durable)) {
            StoreBatch batch = store.newBatch();
            change.accept(batch);
            store.write(batch);
        }
    }

    /**
     * Returns the store's health at startup. A suspect store stays suspect across restarts, until it is in sync again.
     */
    public StoreHealth healthAtStart(StoreHealth health) {
        markedSuspect |= corruptionReported || health == StoreHealth.DOUBTFUL;
        corruptionReported = false;
        return health == StoreHealth.WHOLE && markedSuspect ? StoreHealth.DOUBTFUL : health;
    }

    public void markInSync() {
        markedSuspect = false;
    }

    public long lastRegistered() {
        return lastRegistered;
    }

    @Override
    public void registered(long incarnation, boolean doubtful) {
        long generation = host.generation();
        world.after(settings.syncNanos(world.network()), () -> {
            if (host.generation() == generation) {
                lastRegistered = incarnation;
                markedSuspect |= doubtful;
            }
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
        long generation = host.generation();
        int batches = unsynced.size();
        world.after(settings.syncNanos(world.network()), () -> {
            if (host.generation() == generation && syncFails.getAsBoolean()) {
                syncFails = () -> false;
            } else if (host.generation() == generation) {
                sync(batches);
                host.deliver(actor -> ((DiskEvents) actor).synced(host.clock(), batch));
            }
        });
    }

    /** Makes each change readable at once, and tracks it until it is synced. */
    private final class Store implements KeyValueStore {
        @Override
        public byte @Nullable [] get(RowSpace space, int slot, byte[] key) {
            return live.get(space, slot, key);
        }

        @Override
        public StoreBatch newBatch() {
            return new Batch();
        }

        @Override
        public void write(StoreBatch batch) {
            Written written = ((Batch) batch).detached();
            live.write(written.changes);
            unsynced.add(written);
            written.rows.forEach(row -> stored.stored(row.slot, row.key, row.row, false));
        }

        @Override
        public void sync() {
            SimDisk.this.sync(unsynced.size());
        }

        /**
         * With even seeds the store saves slot states, like RocksDB; with odd seeds it does not, like the log store.
         */
        @Override
        public boolean keepsSlotStates() {
            return settings.seed() % 2 == 0;
        }

        @Override
        public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
            return live.scan(space, slot, afterKey);
        }

        @Override
        public RowCursor scanAll(RowSpace space) {
            return live.scanAll(space);
        }

        @Override
        public FrozenRows freeze(SlotSet slots) {
            return live.freeze(slots);
        }

        @Override
        public KeyCursor listed(int database, byte @Nullable [] from, boolean backwards) {
            return live.listed(database, from, backwards);
        }

        @Override
        public long bytesOnDisk() {
            return live.bytesOnDisk();
        }

        @Override
        public void close() {
            // The disk outlives the process.
        }
    }

    private record KeyRow(int slot, byte[] key, byte[] row) {}

    /** The changes of one batch, with the keys' rows among them. */
    private record Written(StoreBatch changes, List<KeyRow> rows) {}

    private final class Batch implements StoreBatch {
        private Written written = new Written(live.newBatch(), new ArrayList<>());

        @Override
        public void put(RowSpace space, int slot, byte[] key, byte[] row) {
            written.changes.put(space, slot, key, row);
            if (space == RowSpace.DATA) {
                written.rows.add(new KeyRow(slot, key, row));
            }
        }

        @Override
        public void delete(RowSpace space, int slot, byte[] key) {
            written.changes.delete(space, slot, key);
        }

        @Override
        public void list(int slot, byte[] key) {
            written.changes.list(slot, key);
        }

        @Override
        public void unlist(int slot, byte[] key) {
            written.changes.unlist(slot, key);
        }

        @Override
        public boolean isEmpty() {
            return written.changes.isEmpty();
        }

        @Override
        public long bytes() {
            return written.changes.bytes();
        }

        /** Returns the changes for the disk to keep, and clears the batch. */
        Written detached() {
            Written detached = written;
            clear();
            return detached;
        }

        @Override
        public void clear() {
            written = new Written(live.newBatch(), new ArrayList<>());
        }

        @Override
        public void close() {
            clear();
        }
    }
}
