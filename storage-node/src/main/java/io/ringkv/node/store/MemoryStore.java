package io.ringkv.node.store;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Rows in memory, with one sorted map for each slot. {@code --store memory}, tests and the simulator use it. Nothing
 * survives the process, so each start gets a new data id. The store is deterministic and allows one thread only.
 */
public final class MemoryStore implements KeyValueStore {

    /** Heap for the objects around a key and its row, and for their entry in the map. */
    private static final int ROW_OVERHEAD_BYTES = 128;

    /** An array of half this size or more may occupy whole regions of the heap, which are at least this large. */
    private static final int REGION_BYTES = 1 << 20;

    /** Boxed slot numbers, shared by the entries of the key lists. */
    private static final Integer[] SLOT_NUMBERS = new Integer[RowKeys.SLOTS];

    static {
        Arrays.setAll(SLOT_NUMBERS, slot -> slot);
    }

    private final Map<RowSpace, @Nullable SlotRows[]> spaces = new EnumMap<>(RowSpace.class);
    /** The key list of each database: key to slot. */
    private final List<NavigableMap<byte[], Integer>> listed = new ArrayList<>();

    private final List<MemorySnapshot> snapshots = new ArrayList<>();
    private final long heapBytesMax;
    private long bytes;
    private long heapBytes;
    private boolean closed;

    /** The rows of one slot. While cursors read the map, the next write goes to a copy. */
    private static final class SlotRows {
        final NavigableMap<byte[], byte[]> rows;
        int cursors;

        SlotRows(NavigableMap<byte[], byte[]> rows) {
            this.rows = rows;
        }
    }

    /** Makes a store without a limit. */
    public MemoryStore() {
        this(Long.MAX_VALUE);
    }

    /** @param heapBytesMax the size at which {@link #bytesLeft} reaches 0; the store still accepts writes beyond it */
    public MemoryStore(long heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
        for (int database = 0; database < Slots.DATABASES; database++) {
            listed.add(new TreeMap<>(Arrays::compareUnsigned));
        }
    }

    @Override
    public byte @Nullable [] get(RowSpace space, int slot, byte[] key) {
        checkOpen();
        SlotRows found = rows(space, slot);
        return found == null ? null : found.rows.get(key);
    }

    @Override
    public StoreBatch newBatch() {
        return new MemoryBatch();
    }

    @Override
    public void write(StoreBatch batch) {
        checkOpen();
        ((MemoryBatch) batch).applyTo(this);
    }

    @Override
    public void sync() {
        checkOpen();
    }

    @Override
    public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
        checkOpen();
        SlotRows found = rows(space, slot);
        return new Cursor(slot, found == null ? new SlotRows(emptyRows()) : found, afterKey);
    }

    @Override
    public RowCursor scanAll(RowSpace space) {
        @Nullable SlotRows[] slots = slots(space);
        return new AllSlotsCursor(slot -> slots[slot] == null ? null : scan(space, slot, null));
    }

    @Override
    public RowSnapshot snapshot(SlotSet slots) {
        checkOpen();
        MemorySnapshot snapshot = new MemorySnapshot(this, slots, heapBytesMax / 4);
        snapshots.add(snapshot);
        return snapshot;
    }

    void closed(MemorySnapshot snapshot) {
        snapshots.remove(snapshot);
    }

    /** Returns the current rows of a slot in {@code RowSpace.DATA}; null if it never had any. */
    @Nullable
    NavigableMap<byte[], byte[]> dataRows(int slot) {
        checkOpen();
        SlotRows found = rows(RowSpace.DATA, slot);
        return found == null ? null : found.rows;
    }

    @Override
    public KeyCursor scanKeyList(int database, byte @Nullable [] from, boolean backwards) {
        checkOpen();
        NavigableMap<byte[], Integer> keys = listed.get(database);
        NavigableMap<byte[], Integer> ordered = backwards ? keys.descendingMap() : keys;
        return new ListedKeys((from == null ? ordered : ordered.tailMap(from, !backwards))
                .entrySet()
                .iterator());
    }

    /** Returns the bytes of all keys and rows, as a disk would have them. */
    @Override
    public long bytesOnDisk() {
        return bytes;
    }

    @Override
    public double memoryUse() {
        return (double) heapBytes / heapBytesMax;
    }

    @Override
    public long bytesLeft() {
        return Math.max(0, heapBytesMax - heapBytes);
    }

    static long heapBytesOf(byte[] key, byte[] row) {
        long rowBytes = row.length < REGION_BYTES / 2
                ? row.length
                : ((long) row.length / REGION_BYTES + 1) * REGION_BYTES;
        return ROW_OVERHEAD_BYTES + key.length + rowBytes;
    }

    @Override
    public void close() {
        closed = true;
        spaces.clear();
        listed.forEach(Map::clear);
    }

    void put(RowSpace space, int slot, byte[] key, byte[] row) {
        byte[] old = writable(space, slot).put(key, row);
        changed(space, slot, key, old);
        bytes += row.length + (old == null ? key.length : -old.length);
        heapBytes += heapBytesOf(key, row) - (old == null ? 0 : heapBytesOf(key, old));
    }

    void delete(RowSpace space, int slot, byte[] key) {
        if (rows(space, slot) == null) {
            return;
        }
        byte[] old = writable(space, slot).remove(key);
        if (old != null) {
            changed(space, slot, key, old);
            bytes -= key.length + old.length;
            heapBytes -= heapBytesOf(key, old);
        }
    }

    private void changed(RowSpace space, int slot, byte[] key, byte @Nullable [] old) {
        for (int i = 0; space == RowSpace.DATA && i < snapshots.size(); i++) {
            snapshots.get(i).changed(slot, key, old);
        }
    }

    void addToKeyList(int slot, byte[] key) {
        listed.get(Slots.databaseOf(slot)).put(key, SLOT_NUMBERS[slot]);
    }

    void removeFromKeyList(int slot, byte[] key) {
        listed.get(Slots.databaseOf(slot)).remove(key);
    }

    private @Nullable SlotRows rows(RowSpace space, int slot) {
        RowKeys.checkSlot(slot);
        return slots(space)[slot];
    }

    private @Nullable SlotRows[] slots(RowSpace space) {
        return spaces.computeIfAbsent(space, any -> new SlotRows[RowKeys.SLOTS]);
    }

    private NavigableMap<byte[], byte[]> writable(RowSpace space, int slot) {
        SlotRows found = rows(space, slot);
        if (found == null || found.cursors > 0) {
            NavigableMap<byte[], byte[]> rows = emptyRows();
            if (found != null) {
                rows.putAll(found.rows);
            }
            found = new SlotRows(rows);
            slots(space)[slot] = found;
        }
        return found.rows;
    }

    private static NavigableMap<byte[], byte[]> emptyRows() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    void checkOpen() {
        if (closed) {
            throw new StoreException(StoreException.Kind.IO, "the memory store is closed");
        }
    }

    /** A cursor over the map as it was when the cursor was made. */
    private final class Cursor implements RowCursor {
        private final int slot;
        private final SlotRows source;
        private final Iterator<Map.Entry<byte[], byte[]>> rest;
        private Map.@Nullable Entry<byte[], byte[]> entry;
        private boolean ended;

        Cursor(int slot, SlotRows source, byte @Nullable [] afterKey) {
            this.slot = slot;
            this.source = source;
            this.rest = (afterKey == null ? source.rows : source.rows.tailMap(afterKey, false))
                    .entrySet()
                    .iterator();
            source.cursors++;
        }

        @Override
        public boolean next() {
            checkOpen();
            entry = !ended && rest.hasNext() ? rest.next() : null;
            return entry != null;
        }

        @Override
        public int slot() {
            return slot;
        }

        @Override
        public byte[] key() {
            return current().getKey();
        }

        @Override
        public byte[] row() {
            return current().getValue();
        }

        @Override
        public void close() {
            if (!ended) {
                ended = true;
                entry = null;
                source.cursors--;
            }
        }

        private Map.Entry<byte[], byte[]> current() {
            if (entry == null) {
                throw new IllegalStateException("the cursor is not positioned on a row");
            }
            return entry;
        }
    }
}
