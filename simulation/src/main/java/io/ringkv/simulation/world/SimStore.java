package io.ringkv.simulation.world;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.simulation.settings.SimSettings;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The rows on a {@link SimDisk}. Makes each change readable at once, and tracks it until it is synced. */
final class SimStore implements KeyValueStore {
    private final SimSettings settings;
    private final SimDisk.Stored stored;
    private MemoryStore durable = new MemoryStore();
    private MemoryStore live = new MemoryStore();
    private final List<Written> unsynced = new ArrayList<>();
    private long batchesWritten;
    private long rowsRead;

    SimStore(SimSettings settings, SimDisk.Stored stored) {
        this.settings = settings;
        this.stored = stored;
    }

    @Override
    public byte @Nullable [] get(RowSpace space, int slot, byte[] key) {
        rowsRead += space == RowSpace.SLOT ? 0 : 1;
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
        batchesWritten++;
        written.rows.forEach(row -> stored.stored(row.slot, row.key, row.row, false));
    }

    @Override
    public void sync() {
        syncUpTo(batchesWritten);
    }

    /**
     * With even seeds the store saves slot states, like RocksDB; with odd seeds it does not, like the log store.
     */
    @Override
    public boolean writesSlotStatePerBatch() {
        return settings.seed() % 2 == 0;
    }

    @Override
    public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
        return new CountingCursor(live.scan(space, slot, afterKey));
    }

    @Override
    public RowCursor scanAll(RowSpace space) {
        return live.scanAll(space);
    }

    @Override
    public RowSnapshot snapshot(SlotSet slots) {
        return live.snapshot(slots);
    }

    @Override
    public KeyCursor scanKeyList(int database, byte @Nullable [] from, boolean backwards) {
        return live.scanKeyList(database, from, backwards);
    }

    @Override
    public byte @Nullable [] randomListedKey(int database, RandomGenerator random) {
        return live.randomListedKey(database, random);
    }

    @Override
    public long bytesOnDisk() {
        return live.bytesOnDisk();
    }

    @Override
    public void close() {
        // The disk outlives the process.
    }

    long rowsRead() {
        return rowsRead;
    }

    long batchesWritten() {
        return batchesWritten;
    }

    /** @param batches an earlier result of {@link #batchesWritten} */
    void syncUpTo(long batches) {
        while (unsynced.size() > batchesWritten - batches) {
            makeDurable(unsynced.remove(0));
        }
    }

    /** Keeps a random prefix of the unsynced changes, as a log does. Returns true if changes were lost. */
    boolean powerCut(SplittableRandom random) {
        int kept = random.nextInt(unsynced.size() + 1);
        boolean lost = kept < unsynced.size();
        for (int i = 0; i < kept; i++) {
            makeDurable(unsynced.get(i));
        }
        unsynced.clear();
        live = copyOf(durable);
        return lost;
    }

    void loseUnsynced() {
        unsynced.clear();
    }

    /** Returns a copy of the readable rows, without the key index. */
    MemoryStore copyRows() {
        return rowsOf(live);
    }

    /** Replaces all content by these rows, which count as synced. */
    void restore(MemoryStore rows) {
        durable = rowsOf(rows);
        live = rowsOf(rows);
        unsynced.clear();
    }

    /** Changes the readable and the durable rows directly, so that no listener learns of it. */
    void damage(Consumer<StoreBatch> change) {
        for (MemoryStore store : List.of(live, durable)) {
            StoreBatch batch = store.newBatch();
            change.accept(batch);
            store.write(batch);
        }
    }

    private void makeDurable(Written written) {
        durable.write(written.changes);
        written.rows.forEach(row -> stored.stored(row.slot, row.key, row.row, true));
    }

    private static MemoryStore copyOf(MemoryStore from) {
        MemoryStore copy = rowsOf(from);
        StoreBatch batch = copy.newBatch();
        for (int database = 0; database < Slots.DATABASES; database++) {
            try (KeyCursor keys = from.scanKeyList(database, null, false)) {
                while (keys.next()) {
                    batch.addToKeyList(keys.slot(), keys.key());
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

    private record KeyRow(int slot, byte[] key, byte @Nullable [] row) {}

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
            if (space == RowSpace.DATA) {
                written.rows.add(new KeyRow(slot, key, null));
            }
        }

        @Override
        public void addToKeyList(int slot, byte[] key) {
            written.changes.addToKeyList(slot, key);
        }

        @Override
        public void removeFromKeyList(int slot, byte[] key) {
            written.changes.removeFromKeyList(slot, key);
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

    private final class CountingCursor implements RowCursor {
        private final RowCursor rows;

        CountingCursor(RowCursor rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            boolean hasRow = rows.next();
            rowsRead += hasRow ? 1 : 0;
            return hasRow;
        }

        @Override
        public int slot() {
            return rows.slot();
        }

        @Override
        public byte[] key() {
            return rows.key();
        }

        @Override
        public byte[] row() {
            return rows.row();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
