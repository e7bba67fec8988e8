package io.ringkv.node.store.log;

import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.AllSlotsCursor;
import io.ringkv.node.store.RowKeys;
import io.ringkv.node.store.Stalls;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.KeySampler;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.segment.DiskFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.LogSyncer;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentPreallocator;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.SerialIoExecutor;
import io.ringkv.node.store.log.segment.SpareFiles;
import io.ringkv.node.store.log.segment.StoreGuard;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Rows on disk, in an append-only log with an index in memory. A write is one write to a file and a few changes of the
 * index. One thread writes and reads; others may sync. {@link LogRecovery} replays the log at startup.
 */
public final class LogStore implements KeyValueStore {
    /** Puts leave a tenth of the index's memory free, for the writes in flight and for request ids. */
    private static final int RESERVE_DIVISOR = 10;

    private final StoreGuard guard;
    private final LogConfig config;
    private final PageMemory memory;
    private final Segments segments;
    private final LogState logState;
    private final LogAppender log;
    private final LogSyncer syncs;
    private final ReadAhead readAhead;
    private final RowReader rows;
    private final Scans scans;
    private final SerialIoExecutor background;
    private final IndexSaver saver;
    private final SegmentPreallocator preallocator;
    private final SpareFiles spares;
    private final LogMaintenance maintenance;
    private final @Nullable SavedIndex savedIndex;
    private final KeyRef key;
    private final Stalls stalls = new Stalls();
    private final boolean hasHole;
    private long lastBatch;

    LogStore(LogRecovery recovery) {
        this.guard = recovery.guard;
        this.config = recovery.config;
        this.memory = recovery.memory;
        this.segments = recovery.segments;
        this.logState = recovery.logState;
        this.syncs = recovery.syncs;
        this.log = recovery.logAppender();
        this.readAhead = new ReadAhead(segments, config.readAheadThreads());
        this.rows = new RowReader(segments, guard, readAhead);
        this.scans = new Scans(guard, logState, rows, readAhead, recovery.storeId);
        this.background = recovery.background;
        this.preallocator = recovery.preallocator;
        this.spares = recovery.spares;
        this.saver = recovery.saver();
        this.savedIndex = recovery.savedIndex;
        this.maintenance = recovery.maintenance(scans, rows, saver);
        this.key = new KeyRef(recovery.storeId);
        this.hasHole = recovery.replay.hasHole();
        this.lastBatch = recovery.firstBatch() - 1;
    }

    /** Opens the store and creates it in an empty or missing directory. Throws if the store is damaged. */
    public static LogStore open(Path directory, LogConfig config) {
        return LogRecovery.open(
                directory, new DiskFiles(directory), config, SerialIoExecutor.thread());
    }

    /** Whether recovery has found intact writes after missing ones. Only a power cut explains that. */
    public boolean hasHole() {
        return hasHole;
    }

    @Override
    public byte @Nullable [] get(RowSpace space, int slot, byte[] bytes) {
        RowKeys.checkSlot(slot);
        guard.check();
        if (space == RowSpace.SLOT) {
            return logState.slotRows.get(slot, bytes);
        }
        long location = logState.index.get(key.set(Records.number(space), slot, bytes));
        return location == RowLocation.NONE ? null : rows.row(key, location);
    }

    @Override
    public void prefetch(int[] slots, byte[][] keys, int count) {
        logState.prefetch.of(slots, keys, count);
        // The caller is about to read the first row itself.
        for (int i = 1; i < count && readAhead.isWorthwhile(); i++) {
            readAhead.start(scans.location(Records.number(RowSpace.DATA), slots[i], keys[i]));
        }
    }

    @Override
    public StoreBatch newBatch() {
        return new LogBatch();
    }

    @Override
    public void write(StoreBatch batch) {
        guard.check();
        LogBatch changes = (LogBatch) batch;
        if (changes.isEmpty()) {
            return;
        }
        long startedAt = System.nanoTime();
        long number = lastBatch + 1;
        if (config.zeroFillBytes() > 0) {
            // Overwrites may reach the disk in any order, which replay must tell from damage.
            changes.noteSynced(syncs.synced());
        }
        changes.finish(number);
        Segment segment;
        try {
            segment = log.append(changes.data(), changes.length(), number);
        } catch (IOException e) {
            throw guard.failed("write to the store", e);
        }
        lastBatch = number;
        syncs.wrote(number);
        logState.apply(changes.data(), 0, segment, segment.length - changes.length());
        maintenance.wrote(
                changes.length(), new LogPosition(segment.number, segment.length, number));
        stalls.recordWrite(System.nanoTime() - startedAt);
    }

    @Override
    public long stalledNanos() {
        return stalls.nanos();
    }

    @Override
    public void runMaintenance(boolean diskIsFull) {
        guard.check();
        maintenance.tick(diskIsFull);
    }

    @Override
    public void sync() {
        syncs.sync(guard);
    }

    @Override
    public int concurrentSyncs() {
        return config.concurrentSyncs();
    }

    @Override
    public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
        RowKeys.checkSlot(slot);
        if (space == RowSpace.SLOT) {
            guard.check();
            return logState.slotRows.scan(slot, afterKey);
        }
        return scans.open(Records.number(space), slot, afterKey);
    }

    @Override
    public RowCursor scanAll(RowSpace space) {
        if (space == RowSpace.SLOT) {
            return new AllSlotsCursor(slot -> scan(space, slot, null));
        }
        // A cursor over a large slot needs its keys in order, which takes long to build for all
        // slots.
        boolean mayHave = logState.index.mayHave(Records.number(space));
        return new AllSlotsCursor(slot ->
                mayHave && logState.index.entries(slot) > 0 ? scan(space, slot, null) : null);
    }

    @Override
    public RowSnapshot snapshot(SlotSet slots) {
        return scans.snapshot(slots, memory, config);
    }

    @Override
    public KeyCursor scanKeyList(int database, byte @Nullable [] from, boolean backwards) {
        guard.check();
        return logState.keyList(database).cursor(from, backwards);
    }

    @Override
    public byte @Nullable [] randomListedKey(int database, RandomGenerator random) {
        guard.check();
        return logState.keyList(database).randomKey(random);
    }

    @Override
    public List<byte[]> sampleKeys(int slot, long keysInSlot, byte @Nullable [] after, int count) {
        RowKeys.checkSlot(slot);
        guard.check();
        if (!KeySampler.suits(logState.index, slot, keysInSlot)) {
            return KeyValueStore.super.sampleKeys(slot, keysInSlot, after, count);
        }
        KeyRef last = after == null ? null : key.set(Records.number(RowSpace.DATA), slot, after);
        return KeySampler.sample(logState.index, slot, last, count);
    }

    @Override
    public long bytesOnDisk() {
        guard.check();
        return segments.bytes();
    }

    @Override
    public long indexBytes() {
        return memory.usedBytes();
    }

    @Override
    public boolean writesSlotStatePerBatch() {
        return true;
    }

    /** Returns the free index memory when it gets scarce. Disk space is monitored elsewhere. */
    @Override
    public double memoryUse() {
        return 1 - (double) config.indexBytesLeft() / config.indexBytesMax();
    }

    @Override
    public long bytesLeft() {
        long left = config.indexBytesLeft();
        long reserved = config.indexBytesMax() / RESERVE_DIVISOR;
        return left > 2 * reserved ? Long.MAX_VALUE : left - reserved;
    }

    @Override
    public void close() {
        if (guard.close()) {
            readAhead.close();
            scans.closeSnapshots();
            memory.abandon();
            // The background thread may still be preparing the next file.
            background.awaitAll();
            preallocator.discardNext();
            spares.deleteAll();
            background.awaitAll();
            try {
                syncs.close();
                saver.close();
                if (savedIndex != null) {
                    savedIndex.close();
                }
                for (Segment segment : segments.all()) {
                    // The next start would search the stale bytes for later batches.
                    segment.dropStaleBytes();
                    segment.file.close();
                }
            } catch (IOException e) {
                throw new StoreException(
                        StoreException.Kind.IO, "cannot close the store: " + e.getMessage(), e);
            }
        }
    }
}
