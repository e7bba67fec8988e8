package io.ringkv.node.core.storage.rows;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.RowDelta;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.storage.rows.HotRows.HotPage;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.tree.Page;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/**
 * Access to the current rows: a cache in front of the store, and one batch with everything that an event loop turn
 * writes. Rows of the turn stay in memory until they are stored, so that later requests of the turn see them. If only
 * the batch has a key's newest row, the batch is flushed before the key is read.
 */
public final class Rows {
    /** What a reader needs of a row. */
    public enum Need {
        /** A long string or JSON document may {@linkplain Row#lacksValue lack its value}. */
        METADATA,
        /** Like {@link #METADATA}, and then maybe {@link #PART_OF_VALUE}, unless the value comes with the metadata. */
        METADATA_THEN_PART,
        /** Maybe only a part of the value, so a long one is worth keeping as an object. */
        PART_OF_VALUE,
        VALUE
    }

    /** The key of a slot's metadata (its synced term, position and watermarks) in {@code RowSpace.SLOT}. */
    private static final byte[] METADATA_KEY = {'l'};

    public static final int PREFETCHED_KEYS_MAX = 128;

    private static final int BATCH_BYTES_MAX = 2 << 20;
    private static final int HOT_BYTES_MAX = 32 << 20;

    /** After about a second without a new delta, the delta log is written back. */
    private static final int IDLE_TICKS = 25;

    /** Each writes up to about a thousand pages. */
    private static final int SHRINKS_PER_FLUSH = 2;

    private final KeyValueStore store;
    private final StoreBatch batch;
    private final RowCache cache;
    private final HotRows hot;
    private final DeltaLog deltas;

    /**
     * The slots that may have rows in the cache. A replica caches nothing of most slots, and a lookup would cost a CPU
     * cache miss.
     */
    private final BitSet cachedSlots = new BitSet(SlotSet.SLOTS);

    private final BitSet slotsInBatch = new BitSet(SlotSet.SLOTS);
    private final UnwrittenRows writtenThisTurn = new UnwrittenRows();

    /** The value is null for an id that the batch deletes, and that the store therefore still has. */
    private final Map<Key, @Nullable StoredRequestId> requestIdsThisTurn = new LinkedHashMap<>();

    /** Keys whose newest row is only in the batch. */
    private final Set<Key> onlyInBatch = new LinkedHashSet<>();

    // Reused by each prefetch
    private final int[] prefetched = new int[PREFETCHED_KEYS_MAX];
    private final byte[][] uncached = new byte[PREFETCHED_KEYS_MAX][];

    private Consumer<StoreBatch> beforeWriting = batch -> {};

    private IntFunction<Version> flushMarks = slot -> Version.NONE;
    private @Nullable Consumer<Key> keyWatcher;
    private long batches;
    private long storeReads;
    private boolean isAtomic;
    private boolean inlinesTombstoneKeys;

    /** The size of the rows that the batch has only as deltas. */
    private long bytesOfChangedRows;

    private int ticksSinceDelta;

    /** For use outside a running node, with a cache that no other memory competes with. It writes no deltas. */
    public Rows(KeyValueStore store, long cacheBytesMax) {
        this(store, cacheBytesMax, 0, new MemoryBudget(Long.MAX_VALUE).openAccount());
    }

    public Rows(KeyValueStore store, long cacheBytesMax, long deltaBytesMax, MemoryAccount memory) {
        this.store = store;
        this.batch = store.newBatch();
        this.cache = new RowCache(cacheBytesMax, memory);
        // A memory store needs no row cache, but its pages must be decoded too.
        this.hot = new HotRows(
                cacheBytesMax == 0 ? HOT_BYTES_MAX : Math.min(HOT_BYTES_MAX, cacheBytesMax / 3),
                memory,
                cache::put);
        this.deltas = new DeltaLog(store, deltaBytesMax, memory);
    }

    /** Gives memory of the cache back if the budget needs it. */
    public void shrinkCache(long now) {
        hot.resize();
        cache.shrink(now);
    }

    /**
     * Returns the space left for values, after deducting this turn's batch. In the heap, a value may take up to
     * twice its size.
     */
    public long bytesLeft() {
        return store.bytesLeft() - 2 * batch.bytes();
    }

    /** @param watcher gets each key whose row changes in any way. It must not read rows. */
    public void watchKeys(@Nullable Consumer<Key> watcher) {
        keyWatcher = watcher;
    }

    private void changed(Key key) {
        if (keyWatcher != null) {
            keyWatcher.accept(key);
        }
    }

    /** @param marks returns the flush mark of a slot */
    public void useFlushMarks(IntFunction<Version> marks) {
        flushMarks = marks;
    }

    /**
     * Returns the newest row of a key, which may be a tombstone; null if the key has none. A value below the flush mark
     * is returned {@linkplain Row#asFlushed as expired}. Cursors and snapshots return rows as they are stored.
     */
    public @Nullable Row find(Key key) {
        return find(key, Need.VALUE);
    }

    public @Nullable Row find(Key key, Need need) {
        Row row = hot.find(key);
        return visible(key, row != null ? row : load(key, need));
    }

    /** Returns a page of a tree, which is valid until the next write; null if there is none. */
    public @Nullable Page readPage(Key key) {
        HotPage page = hot.findPage(key);
        if (page == null) {
            Row row = load(key, Need.VALUE);
            page = row == null || !row.isPage() ? null : hot.offerPage(key, row);
            if (page == null) {
                return Page.of(row);
            }
            cache.remove(key);
            // The page returns to the row cache when it is evicted.
            cachedSlots.set(key.slot());
        }
        return page.copy();
    }

    private @Nullable Row load(Key key, Need need) {
        Row row = cached(key, need == Need.VALUE || need == Need.PART_OF_VALUE);
        if (row == null) {
            row = stored(key);
            if (row == null) {
                return null;
            }
            addToCache(key, row);
        }
        boolean mayReadPart = need == Need.PART_OF_VALUE || need == Need.METADATA_THEN_PART;
        hot.offer(key, row, mayReadPart && !row.lacksValue());
        return row;
    }

    private @Nullable Row visible(Key key, @Nullable Row row) {
        return row != null && row.isBelow(flushMarks.apply(key.slot()))
                ? row.asFlushed(key.slot(), key.bytes())
                : row;
    }

    /** Like {@link #peek}, for a caller that needs no value. The row has one only if it had to be read from the store. */
    public @Nullable Row peekWithoutValue(Key key) {
        Row cached = cache.findWithoutValue(key);
        return cached != null ? visible(key, cached) : peek(key);
    }

    private void addToCache(Key key, Row row) {
        cachedSlots.set(key.slot());
        cache.put(key, row);
    }

    /** Like {@link #find}, but does not add the row to the cache; for scans. */
    public @Nullable Row peek(Key key) {
        Row recent = inMemory(key);
        return visible(key, recent != null ? recent : stored(key));
    }

    /** Loads the rows of up to {@link #PREFETCHED_KEYS_MAX} keys into the CPU cache, or else the store's index entries. Returns the number of the latter. */
    public int prefetch(Key[] keys, int count) {
        cache.prefetch(keys, count, prefetched);
        int missed = 0;
        for (int i = 0; i < count; i++) {
            if (prefetched[i] < 0) {
                uncached[missed] = keys[i].bytes();
                prefetched[missed++] = keys[i].slot();
            }
        }
        if (missed > 1) {
            store.prefetch(prefetched, uncached, missed);
        }
        Arrays.fill(uncached, 0, missed, null);
        return missed;
    }

    /** Loads what {@link #deltaTo} first needs for this key into the CPU cache. The result is meaningless. */
    public long prefetchDeltas(Key key) {
        return deltas.prefetch(key);
    }

    /** Loads what {@link #change} needs next, after {@link #prefetchDeltas}. The result is meaningless. */
    public long prefetchNewestDelta(Key key) {
        return deltas.prefetchNewest(key);
    }

    private @Nullable Row stored(Key key) {
        byte[] stored = inStore(key);
        storeReads += stored == null ? 0 : 1;
        return stored == null ? null : verified(key.slot(), key.bytes(), stored);
    }

    /** Returns how many lookups have found their row only in the store, which may have meant a disk read. */
    public long storeReads() {
        return storeReads;
    }

    /** For scans: returns a cached row as it is stored, possibly without its value, and does not count that as a use. */
    public @Nullable Row peekCached(Key key) {
        return cache.findWithoutValue(key);
    }

    private @Nullable Row inMemory(Key key) {
        Row row = hot.find(key);
        return row != null ? row : cached(key, true);
    }

    private @Nullable Row cached(Key key, boolean needsValue) {
        Row cached = cache.find(key, needsValue);
        return cached != null ? cached : writtenThisTurn.find(key);
    }

    private byte @Nullable [] inStore(Key key) {
        if (onlyInBatch.contains(key)) {
            flush();
        }
        return deltas.read(key);
    }

    /** Returns the bytes of a row that this turn has not written, without verifying its checksum. */
    byte @Nullable [] rawStored(int slot, byte[] key) {
        return deltas.read(new Key(slot, key));
    }

    /** Verifies the checksum of a stored row. Throws a StoreException if it is corrupt. */
    public static Row verified(int slot, byte[] key, byte[] stored) {
        Row row = Row.of(stored);
        if (!row.intactFor(slot, key)) {
            throw new StoreException(
                    StoreException.Kind.CORRUPT,
                    "a row of slot " + slot + " fails its checksum",
                    null);
        }
        return row;
    }

    /** Throws a StoreException if the row is damaged. */
    public static void requireIntact(int slot, StoredKey key) {
        if (key.row() != null) {
            Row unused = verified(slot, key.key(), key.row());
        }
    }

    /** Writes a row as primary. It goes into the cache, because reads are likely to follow. */
    public void put(Key key, Row row) {
        write(key, row);
        cacheWritten(key, row, hot.replacedBy(key, row));
    }

    private void cacheWritten(Key key, Row row, @Nullable HotPage replaced) {
        if (!hot.tryUpdate(replaced, row)) {
            hot.remove(key);
            addToCache(key, row);
        }
    }

    /** Returns the delta from the key's current row; null unless that is a hot page or head, and changes little. */
    public byte @Nullable [] deltaTo(Key key, Row row) {
        if (!isPageOrHead(row) || !deltas.recordWrite(key, row)) {
            return null;
        }
        HotPage page = hot.replacedBy(key, row);
        if (page != null) {
            return page.deltaTo(row);
        }
        Row current = inMemory(key);
        return current != null && isPageOrHead(current)
                ? RowDelta.between(current.bytes(), row.bytes())
                : null;
    }

    private static boolean isPageOrHead(Row row) {
        return row.isPage() || row.holdsCollection();
    }

    /** Returns the row that a replicated delta applies to, which is valid until the next call; null if the key has none that is intact. */
    public @Nullable ByteBuffer findBase(Key key) {
        ByteBuffer cached = cache.view(key);
        if (cached != null) {
            return cached;
        }
        Row recent = inMemory(key);
        if (recent != null) {
            return ByteBuffer.wrap(recent.bytes());
        }
        byte[] stored = inStore(key);
        return stored != null && Row.of(stored).intactFor(key.slot(), key.bytes())
                ? ByteBuffer.wrap(stored)
                : null;
    }

    /** Writes a row that has a delta. Replicas cache it too, as the base of the next one. */
    public void change(Key key, Row row, byte[] delta) {
        HotPage replaced = hot.replacedBy(key, row);
        if (deltas.tryAppend(batch(key.slot()), key, row, delta, replaced)) {
            writtenThisTurn.add(key, row);
            bytesOfChangedRows += row.length();
            ticksSinceDelta = 0;
            changed(key);
        } else {
            write(key, row);
        }
        cacheWritten(key, row, replaced);
    }

    /** Returns how many rows this process has stored as deltas. */
    public long deltasWritten() {
        return deltas.deltasWritten();
    }

    /** Writes a row of another primary. It goes into the cache only if the older row is there. */
    public void apply(Key key, Row row) {
        write(key, row);
        hot.remove(key);
        if (cachedSlots.get(key.slot())) {
            cache.replace(key, row);
        }
    }

    private void write(Key key, Row row) {
        deltas.endChain(batch(key.slot()), key);
        batch(key.slot()).put(RowSpace.DATA, key.slot(), key.bytes(), row.bytes());
        writtenThisTurn.add(key, row);
        changed(key);
    }

    /** Adds the key to the store's ordered key list, or removes it. */
    public void setListed(Key key, boolean hasValue) {
        if (hasValue) {
            batch(key.slot()).addToKeyList(key.slot(), key.bytes());
        } else {
            batch(key.slot()).removeFromKeyList(key.slot(), key.bytes());
        }
    }

    /** Adds a tombstone to the index of tombstones by version, or removes it. */
    public void indexTombstone(Key key, Version tombstone, boolean exists) {
        if (exists) {
            TombstoneIndex.add(batch(key.slot()), key, tombstone, inlinesTombstoneKeys);
        } else {
            TombstoneIndex.remove(batch(key.slot()), key, tombstone);
        }
    }

    /** Selects the form of new entries in the {@link TombstoneIndex}. */
    public void inlineTombstoneKeys(boolean inlines) {
        inlinesTombstoneKeys = inlines;
    }

    /** Keeps the request id of an overwritten record (rule I1). */
    public void putRequestId(Key key, StoredRequestId storedId) {
        byte[] rowKey = StoredRequestId.rowKey(key.bytes(), storedId.id());
        batch(key.slot()).put(RowSpace.REQUEST, key.slot(), rowKey, storedId.encode());
        requestIdsThisTurn.put(new Key(key.slot(), rowKey), storedId);
    }

    /** Drops the row of a request id. */
    public void dropRequestId(Key key, RequestId id) {
        byte[] rowKey = StoredRequestId.rowKey(key.bytes(), id);
        batch(key.slot()).delete(RowSpace.REQUEST, key.slot(), rowKey);
        requestIdsThisTurn.put(new Key(key.slot(), rowKey), null);
    }

    public @Nullable StoredRequestId findRequestId(Key key, RequestId id) {
        byte[] rowKey = StoredRequestId.rowKey(key.bytes(), id);
        Key ofId = new Key(key.slot(), rowKey);
        if (requestIdsThisTurn.containsKey(ofId)) {
            return requestIdsThisTurn.get(ofId);
        }
        byte[] stored = store.get(RowSpace.REQUEST, key.slot(), rowKey);
        return stored == null ? null : StoredRequestId.decode(stored);
    }

    /** Whether a key of {@code RowSpace.SLOT} is the key of a slot's metadata. */
    public static boolean isSlotMetadata(byte[] key) {
        return Arrays.equals(key, METADATA_KEY);
    }

    public static byte[] metadataKey() {
        return METADATA_KEY.clone();
    }

    /** @param addition runs before each batch is written, and may add rows that must be stored atomically with it */
    public void beforeWriting(Consumer<StoreBatch> addition) {
        beforeWriting = beforeWriting.andThen(addition);
    }

    /** Adds a slot's metadata to this turn's batch. */
    public void putSlotMetadata(int slot, byte[] metadata) {
        batch(slot).put(RowSpace.SLOT, slot, METADATA_KEY, metadata);
    }

    /**
     * Returns the batch for changes of this slot. After a direct change of a key's row, as in slot transfers, the caller must call
     * {@link #invalidate}.
     */
    public StoreBatch batch(int slot) {
        slotsInBatch.set(slot);
        return batch;
    }

    /** Drops the cached row and the deltas of a key whose new state is only in the batch. */
    public void invalidate(Key key) {
        deltas.endChain(batch(key.slot()), key);
        writtenThisTurn.remove(key);
        cache.remove(key);
        hot.remove(key);
        onlyInBatch.add(key);
        changed(key);
    }

    public void dropSlotMetadata(int slot) {
        batch(slot).delete(RowSpace.SLOT, slot, METADATA_KEY);
    }

    /** Returns the stored rows, this turn's included. */
    public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
        flushSlot(slot);
        RowCursor stored = store.scan(space, slot, afterKey);
        return space == RowSpace.DATA && deltas.hasChains(slot)
                ? new DeltaCursor(stored, deltas.view(each -> each == slot))
                : stored;
    }

    /** Returns the stored rows of all slots, this turn's included. */
    public RowCursor scanAll(RowSpace space) {
        flush();
        RowCursor stored = store.scanAll(space);
        return space == RowSpace.DATA && !deltas.isEmpty()
                ? new DeltaCursor(stored, deltas.view(any -> true))
                : stored;
    }

    /** Takes a snapshot of these slots' rows, this turn's included; see {@link KeyValueStore#snapshot}. */
    public RowSnapshot snapshot(SlotSet slots) {
        flush();
        return new DeltaCursor.Snapshot(store.snapshot(slots), deltas.view(slots::contains));
    }

    /** Returns the keys that have a value, this turn's included; see {@link KeyValueStore#scanKeyList}. */
    public KeyCursor listed(int database, byte @Nullable [] from, boolean backwards) {
        flush();
        return store.scanKeyList(database, from, backwards);
    }

    /** Returns a random one of the {@link #listed} keys; null if there is none. */
    public byte @Nullable [] randomListedKey(int database, RandomGenerator random) {
        flush();
        return store.randomListedKey(database, random);
    }

    /** Returns some keys of a slot, this turn's included; see {@link KeyValueStore#sampleKeys}. */
    public List<byte[]> sampleKeys(int slot, long keysInSlot, byte @Nullable [] after, int count) {
        flushSlot(slot);
        return store.sampleKeys(slot, keysInSlot, after, count);
    }

    boolean hasUnwritten() {
        return !batch.isEmpty() || deltas.hasUnsaved();
    }

    /** Writes this turn's changes to the store as one batch. Returns the number of the newest batch. */
    public long flush() {
        if (hasUnwritten()) {
            writeBatch();
            for (int i = 0; i < SHRINKS_PER_FLUSH && deltas.mustShrink(); i++) {
                shrinkDeltaLog();
            }
        }
        return batches;
    }

    /** Flushes only if this slot has changes. Maintenance reads hundreds of slots in a turn, and a batch for each would be slow. */
    public void flushSlot(int slot) {
        if (slotsInBatch.get(slot)) {
            flush();
        }
    }

    private void writeBatch() {
        InvariantViolation.require(!isAtomic, "atomic writes are stored in one batch");
        deltas.save(batch);
        beforeWriting.accept(batch);
        store.write(batch);
        batch.clear();
        slotsInBatch.clear();
        batches++;
        bytesOfChangedRows = 0;
        writtenThisTurn.clear();
        requestIdsThisTurn.clear();
        onlyInBatch.clear();
    }

    private void shrinkDeltaLog() {
        deltas.shrink(batch, this::inMemory);
        writeBatch();
    }

    /** Runs writes that a crash must not separate. They may read rows, but not scan them. */
    public void atomically(Runnable writes) {
        if (!onlyInBatch.isEmpty()) {
            flush();
        }
        isAtomic = true;
        writes.run();
        isAtomic = false;
    }

    /** Bounds the batch, since many short commands can each write a long row. Call it only between operations. */
    public void flushIfLarge() {
        if (batch.bytes() + bytesOfChangedRows > BATCH_BYTES_MAX) {
            flush();
        }
    }

    /** Does a small step of maintenance. Call it in every tick. */
    public void runMaintenance(boolean diskIsFull) {
        ticksSinceDelta = Math.min(IDLE_TICKS, ticksSinceDelta + 1);
        boolean isIdle = ticksSinceDelta == IDLE_TICKS && !diskIsFull && !deltas.isEmpty();
        if (isIdle || deltas.mustShrink()) {
            if (hasUnwritten()) {
                writeBatch();
            }
            shrinkDeltaLog();
        }
        store.runMaintenance(diskIsFull);
    }

    public long bytesOnDisk() {
        return store.bytesOnDisk();
    }

    public double memoryUse() {
        return store.memoryUse();
    }

    public long indexBytes() {
        return store.indexBytes();
    }
}
