package io.ringkv.node.core.storage.rows;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.RowDelta;
import io.ringkv.node.core.storage.rows.HotRows.HotPage;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * The changes of hot pages that the store has only as deltas. The current row of such a key is its stored row with a
 * <em>chain</em> of deltas applied. The chain ends when the whole row is written: because the chain has become as long as
 * the row, or because its first delta leaves the log.
 *
 * <p>A change takes effect here before its batch is written, so the key must not be read in between.
 */
final class DeltaLog {
    private static final byte[] NO_DELTA = {};
    private static final int BLOCKS_MIN = 4;
    private static final int BYTES_PER_BUCKET = 128;

    /** A delta of a shorter row saves too little. The tiny logs of tests have a lower threshold. */
    private static final int ROW_BYTES_MIN = 256;

    /** Startup reads these rows one by one. */
    private static final int STORED_ROWS_MAX = 16_384;

    /** The objects of a chain that a {@link View} keeps. */
    private static final int KEPT_CHAIN_BYTES = 200;

    private final KeyValueStore store;
    private final long bytesMax;
    private final MemoryAccount account;
    private final Reservation memory;
    private final DeltaBlocks blocks;
    private final DeltaIndex index;
    private final List<View> views = new ArrayList<>();
    private final int[] chainsBySlot = new int[Slots.ALL];
    private int chains;

    /** Set while the log is well above its limit or memory is short, and always if the limit is 0. */
    private boolean isFull;

    private long deltasWritten;

    /** Loads the log from the store. If it is larger than the limit, it shrinks in the next ticks. */
    DeltaLog(KeyValueStore store, long bytesMax, MemoryAccount account) {
        this.store = store;
        this.bytesMax = bytesMax;
        this.account = account;
        this.memory = account.reservation(Purpose.DELTAS);
        this.blocks = new DeltaBlocks(bytesMax / BLOCKS_MIN);
        this.index = new DeltaIndex(blocks, bytesMax / BYTES_PER_BUCKET);
        blocks.load(store, this::replay);
        reserveMemory();
    }

    /** The log may begin in the middle of a chain, but then it also has that chain's end. */
    private void replay(long entry) {
        Key key = blocks.key(entry);
        int bucket = findOrAdd(key, DeltaBlocks.NONE);
        while (bucket == DeltaIndex.NO_BUCKET && blocks.hasDelta(entry)) {
            index.grow();
            bucket = index.add(key.hash());
        }
        if (blocks.hasDelta(entry)) {
            extendChain(bucket, entry);
        } else {
            removeChain(bucket);
        }
    }

    private int findOrAdd(Key key, long knownEntry) {
        int bucket = index.find(key, knownEntry);
        return bucket == DeltaIndex.NO_BUCKET ? index.add(key.hash()) : bucket;
    }

    private void extendChain(int bucket, long entry) {
        if (index.newest(bucket) == DeltaBlocks.NONE) {
            chains++;
            chainsBySlot[blocks.slot(entry)]++;
        }
        blocks.link(entry, index.newest(bucket));
        index.set(bucket, entry, index.chainBytes(bucket) + blocks.size(entry));
    }

    private void removeChain(int bucket) {
        if (index.newest(bucket) != DeltaBlocks.NONE) {
            chains--;
            chainsBySlot[blocks.slot(index.newest(bucket))]--;
            index.set(bucket, DeltaBlocks.NONE, 0);
        }
    }

    long prefetch(Key key) {
        return index.prefetch(key.hash());
    }

    long prefetchNewest(Key key) {
        long newest = index.newestWith(key.hash());
        return newest == DeltaBlocks.NONE ? 0 : blocks.slot(newest);
    }

    /** Returns whether the key was written recently too. For a cold row, a delta would only add a read. */
    boolean recordWrite(Key key, Row row) {
        if (bytesMax == 0 || row.length() < Math.min(ROW_BYTES_MIN, bytesMax / 32)) {
            return false;
        }
        boolean isKnown = index.has(key.hash());
        if (!isKnown) {
            index.add(key.hash());
        }
        return isKnown;
    }

    /** Returns false if the whole row must be written instead. */
    boolean tryAppend(StoreBatch batch, Key key, Row row, byte[] delta, @Nullable HotPage page) {
        int bucket = isFull
                ? DeltaIndex.NO_BUCKET
                : findOrAdd(key, page == null ? DeltaBlocks.NONE : page.newestDelta);
        int size = DeltaBlocks.HEADER_BYTES + key.bytes().length + delta.length;
        if (bucket == DeltaIndex.NO_BUCKET || index.chainBytes(bucket) + size > row.length()) {
            return false;
        }
        extendChain(bucket, blocks.append(batch, key.slot(), key.bytes(), delta));
        if (page != null) {
            page.newestDelta = index.newest(bucket);
        }
        deltasWritten++;
        return true;
    }

    /** Call this method for each row that the batch writes whole, or deletes. */
    void endChain(StoreBatch batch, Key key) {
        int bucket = hasChains(key.slot()) ? index.find(key) : DeltaIndex.NO_BUCKET;
        long newest = index.newest(bucket);
        if (newest != DeltaBlocks.NONE) {
            views.forEach(view -> view.keep(key, newest));
            blocks.append(batch, key.slot(), key.bytes(), NO_DELTA);
            removeChain(bucket);
        }
    }

    boolean hasChains(int slot) {
        return chains > 0 && chainsBySlot[slot] > 0;
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    long deltasWritten() {
        return deltasWritten;
    }

    boolean hasUnsaved() {
        return blocks.hasUnsaved();
    }

    /** Call this method before the batch is written. */
    void save(StoreBatch batch) {
        blocks.save(batch);
        reserveMemory();
    }

    private void reserveMemory() {
        memory.resize(blocks.bytes() + index.bytes());
        isFull = blocks.bytes() >= bytesMax + bytesMax / 16 || memory.mustShrink();
    }

    boolean mustShrink() {
        return !blocks.isEmpty()
                && (blocks.bytes() > bytesMax
                        || blocks.storedRows() > STORED_ROWS_MAX
                        || memory.mustShrink());
    }

    /**
     * Drops the oldest block, and writes the rows whose chains begin there. The batch must be empty.
     *
     * @param cached returns the current row of a key, or null
     */
    void shrink(StoreBatch batch, Function<Key, @Nullable Row> cached) {
        blocks.dropOldest(batch, entry -> {
            if (blocks.hasDelta(entry) && blocks.previous(entry) == DeltaBlocks.NONE) {
                writeBackIfFirst(batch, entry, cached);
            }
        });
    }

    private void writeBackIfFirst(
            StoreBatch batch, long entry, Function<Key, @Nullable Row> cached) {
        Key key = blocks.key(entry);
        long first = index.newest(index.find(key));
        while (first > entry && blocks.previous(first) != DeltaBlocks.NONE) {
            first = blocks.previous(first);
        }
        if (first != entry) {
            return;
        }
        Row known = cached.apply(key);
        byte[] row = known == null ? read(key) : known.bytes();
        if (row != null) {
            batch.put(RowSpace.DATA, key.slot(), key.bytes(), row);
        }
        endChain(batch, key);
    }

    /** Returns the key's current row, without verifying its checksum. */
    byte @Nullable [] read(Key key) {
        byte[] stored = store.get(RowSpace.DATA, key.slot(), key.bytes());
        return stored == null || !hasChains(key.slot())
                ? stored
                : apply(stored, deltasBefore(Long.MAX_VALUE, index.newest(index.find(key))));
    }

    /** Returns the deltas of a chain below an address, the oldest first. */
    private List<byte[]> deltasBefore(long end, long newest) {
        List<byte[]> deltas = new ArrayList<>();
        for (long entry = newest; entry != DeltaBlocks.NONE; entry = blocks.previous(entry)) {
            if (entry < end) {
                deltas.add(blocks.delta(entry));
            }
        }
        Collections.reverse(deltas);
        return deltas;
    }

    /** If the stored row is not the one that the deltas were made for, the result fails its checksum. */
    private static byte[] apply(byte[] stored, List<byte[]> deltas) {
        byte[] row = stored;
        for (byte[] delta : deltas) {
            row = RowDelta.apply(row, delta);
            if (row == null) {
                return Row.corruptedCopy(stored);
            }
        }
        return row;
    }

    /** Opens a view of the chains as they are now, for a cursor that must not see later writes. */
    View view(IntPredicate slots) {
        View view = new View(slots);
        views.add(view);
        return view;
    }

    final class View {
        private final long end = blocks.end();
        private final IntPredicate slots;
        private final Reservation keptMemory = account.reservation(Purpose.SCANS);

        /** The chains that have ended since the view was opened, but had begun before. */
        private final Map<Key, List<byte[]>> kept = new LinkedHashMap<>();

        private View(IntPredicate slots) {
            this.slots = slots;
        }

        private void keep(Key key, long newest) {
            List<byte[]> deltas = slots.test(key.slot()) ? deltasBefore(end, newest) : List.of();
            if (!deltas.isEmpty()) {
                kept.put(key, deltas);
                keptMemory.add(KEPT_CHAIN_BYTES
                        + key.bytes().length
                        + deltas.stream().mapToLong(delta -> delta.length).sum());
            }
        }

        /** @param stored the row that the store had when the view was opened */
        byte[] rowOf(int slot, byte[] keyBytes, byte[] stored) {
            Key key = new Key(slot, keyBytes);
            List<byte[]> deltas = kept.get(key);
            return apply(
                    stored,
                    deltas == null ? deltasBefore(end, index.newest(index.find(key))) : deltas);
        }

        void close() {
            views.remove(this);
            keptMemory.releaseAll();
        }
    }
}
