package io.ringkv.node.store.log;

import io.ringkv.node.port.FrozenRows;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.AllSlotsCursor;
import io.ringkv.node.store.RowKeys;
import io.ringkv.node.store.Stalls;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.segment.Condition;
import io.ringkv.node.store.log.segment.DiskFiles;
import io.ringkv.node.store.log.segment.Helper;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.NewSegments;
import io.ringkv.node.store.log.segment.Place;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.Syncs;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Rows on disk, in an append-only log with an index in memory. A write is one write to a file and a few changes of the
 * index. One thread writes and reads; another one may sync. {@link LogOpening} replays the log at startup.
 */
public final class LogStore implements KeyValueStore {
    /** Puts leave a tenth of the index's memory free, for the writes in flight and for request ids. */
    private static final int RESERVED_PART = 10;

    private final Condition condition;
    private final LogConfig config;
    private final PageMemory memory;
    private final Segments segments;
    private final Content content;
    private final LogEnd log;
    private final Syncs syncs;
    private final RowReader rows;
    private final Scans scans;
    private final Helper helper;
    private final IndexSaver saver;
    private final NewSegments newSegments;
    private final Upkeep upkeep;
    private final @Nullable SavedIndex savedIndex;
    private final KeyRef key;
    private final Stalls stalls = new Stalls();
    private final boolean hasHole;
    private long lastBatch;

    LogStore(LogOpening opened) {
        this.condition = opened.condition;
        this.config = opened.config;
        this.memory = opened.memory;
        this.segments = opened.segments;
        this.content = opened.content;
        this.syncs = opened.syncs;
        this.log = opened.logEnd();
        this.rows = new RowReader(segments, condition);
        this.scans = new Scans(condition, content, rows, opened.storeId);
        this.helper = opened.helper;
        this.newSegments = opened.newSegments;
        this.saver = opened.saver();
        this.savedIndex = opened.savedIndex;
        this.upkeep = opened.upkeep(scans, rows, saver);
        this.key = new KeyRef(opened.storeId);
        this.hasHole = opened.replay.hasHole();
        this.lastBatch = opened.firstBatch() - 1;
    }

    /** Opens the store and creates it in an empty or missing directory. Throws if the store is damaged. */
    public static LogStore open(Path directory, LogConfig config) {
        return LogOpening.open(directory, new DiskFiles(directory), config, Helper.thread());
    }

    /** Whether recovery has found intact writes after missing ones. Only a power cut explains that. */
    public boolean hasHole() {
        return hasHole;
    }

    @Override
    public byte @Nullable [] get(RowSpace space, int slot, byte[] bytes) {
        RowKeys.checkSlot(slot);
        condition.check();
        if (space == RowSpace.SLOT) {
            return content.slotRows.get(slot, bytes);
        }
        long place = content.index.get(key.set(Records.number(space), slot, bytes));
        return place == Place.NONE ? null : rows.row(key, place);
    }

    @Override
    public StoreBatch newBatch() {
        return new LogBatch();
    }

    @Override
    public void write(StoreBatch batch) {
        condition.check();
        LogBatch changes = (LogBatch) batch;
        if (changes.isEmpty()) {
            return;
        }
        long began = System.nanoTime();
        long number = lastBatch + 1;
        changes.finish(number);
        Segment segment;
        try {
            segment = log.append(changes.text(), changes.length(), number);
        } catch (IOException e) {
            throw condition.failed("write to the store", e);
        }
        lastBatch = number;
        syncs.wrote(number);
        content.apply(changes.text(), 0, segment, segment.length - changes.length());
        upkeep.wrote(changes.length(), new LogPosition(segment.number, segment.length, number));
        stalls.wrote(System.nanoTime() - began);
    }

    @Override
    public long stalledNanos() {
        return stalls.nanos();
    }

    @Override
    public void runMaintenance(boolean diskIsFull) {
        condition.check();
        upkeep.rests(diskIsFull);
    }

    @Override
    public void sync() {
        condition.check();
        try {
            syncs.sync(condition);
        } catch (IOException e) {
            throw condition.failed("sync the store", e);
        }
    }

    @Override
    public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
        RowKeys.checkSlot(slot);
        if (space == RowSpace.SLOT) {
            condition.check();
            return content.slotRows.scan(slot, afterKey);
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
        boolean mayHave = content.index.mayHave(Records.number(space));
        return new AllSlotsCursor(slot ->
                mayHave && content.index.entries(slot) > 0 ? scan(space, slot, null) : null);
    }

    @Override
    public FrozenRows freeze(SlotSet slots) {
        return scans.freeze(slots, config.notesBytesMax());
    }

    @Override
    public KeyCursor listed(int database, byte @Nullable [] from, boolean backwards) {
        condition.check();
        return content.listed(database).cursor(from, backwards);
    }

    @Override
    public long bytesOnDisk() {
        condition.check();
        return segments.bytes();
    }

    @Override
    public boolean keepsSlotStates() {
        return true;
    }

    /** Returns the free index memory when it gets scarce. Disk space is monitored elsewhere. */
    @Override
    public long bytesLeft() {
        long left = config.indexBytesMax() - memory.usedBytes();
        long reserved = config.indexBytesMax() / RESERVED_PART;
        return left > 2 * reserved ? Long.MAX_VALUE : left - reserved;
    }

    @Override
    public void close() {
        if (condition.close()) {
            helper.finish();
            syncs.close();
            try {
                saver.close();
                if (savedIndex != null) {
                    savedIndex.close();
                }
                newSegments.close();
                for (Segment segment : segments.all()) {
                    segment.file.close();
                }
            } catch (IOException e) {
                throw new StoreException(
                        StoreException.Kind.IO, "cannot close the store: " + e.getMessage(), e);
            }
        }
    }
}
