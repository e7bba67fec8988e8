package io.ringkv.node.store.log;

import io.ringkv.hashing.Slots;
import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.IndexWalk;
import io.ringkv.node.store.log.index.KeyLeaf;
import io.ringkv.node.store.log.index.KeyListWalk;
import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.LogSyncer;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.SerialIoExecutor;
import io.ringkv.node.store.log.segment.StoreGuard;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Saves a fuzzy checkpoint of the index while it changes. The writer thread copies some pages at a time, and a
 * background thread writes them. Startup replays the log onto them from the position at which the save started. Each
 * record has the full state of its key's row or key list entry, so replaying it onto a page that already has it does no
 * harm.
 */
final class IndexSaver {
    private static final Logger LOG = LoggerFactory.getLogger(IndexSaver.class);
    private static final int PART_BYTES = 256 << 10;

    /** Backpressure: copying pauses if the disk is slower. */
    private static final int PARTS_WAITING_MAX = 32;

    private final LogFiles files;
    private final IndexWriter writer;
    private final Segments segments;
    private final LogState logState;
    private final LogSyncer syncs;
    private final StoreGuard guard;
    private final SerialIoExecutor background;
    private final AtomicInteger partsWaiting = new AtomicInteger();

    private int savesStarted;
    private int lastCompletedSave;
    private @Nullable IndexWalk walk;
    private KeyListWalk leaves;
    /** The {@code RowSpace.SLOT} rows of the slots below this one have been copied. */
    private int slot;

    private @Nullable LogPosition replayStart;
    private byte[] part = {};
    private int end;
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

    IndexSaver(
            LogFiles files,
            Segments segments,
            LogState logState,
            LogSyncer syncs,
            StoreGuard guard,
            SerialIoExecutor background,
            long storeId) {
        this.files = files;
        this.segments = segments;
        this.logState = logState;
        this.leaves = new KeyListWalk(logState::keyList);
        this.syncs = syncs;
        this.guard = guard;
        this.background = background;
        this.writer = new IndexWriter(files, storeId);
    }

    /** Returns how many saves have started. */
    int savesStarted() {
        return savesStarted;
    }

    /** Returns the number of the last completed save, which a restart would use; 0 if this process has none. */
    int lastCompletedSave() {
        return lastCompletedSave;
    }

    boolean isSaving() {
        return replayStart != null;
    }

    void begin(LogPosition position) {
        savesStarted++;
        replayStart = position;
        walk = new IndexWalk(logState.index);
        leaves = new KeyListWalk(logState::keyList);
        slot = 0;
        newPart(0);
        work = background.run(writer::begin);
    }

    private void newPart(int bytesMin) {
        part = new byte[Math.max(PART_BYTES, IndexFormat.PART_HEADER_BYTES + bytesMin)];
        end = IndexFormat.PART_HEADER_BYTES;
    }

    /**
     * Copies about this many bytes of pages.
     *
     * @return whether a save has finished, successfully or not
     */
    boolean copy(long bytes, long lastBatch) {
        LogPosition position = replayStart;
        if (position == null) {
            return false;
        }
        IndexWalk pages = walk;
        if (pages != null) {
            if (partsWaiting.get() < PARTS_WAITING_MAX && !copy(pages, bytes)) {
                walk = null;
                finish(position, lastBatch);
            }
            return false;
        }
        if (!work.isDone()) {
            return false;
        }
        replayStart = null;
        try {
            work.join();
            lastCompletedSave = savesStarted;
        } catch (CompletionException e) {
            guard.check();
            LOG.warn(
                    "cannot save the index of the store, and will try again: {}",
                    String.valueOf(e.getCause()));
            var unused = background.run(writer::abort);
        }
        return true;
    }

    /** Returns whether there may be more pages. */
    private boolean copy(IndexWalk pages, long bytes) {
        for (long left = bytes; left > 0; ) {
            HashPage page = pages.next();
            KeyLeaf leaf = page == null ? leaves.next() : null;
            if (page != null) {
                int size = page.size();
                int at = begin(pages.slot(), size);
                page.copyTo(part, at);
                left -= size;
            } else if (leaf != null) {
                int at = begin(IndexFormat.leafTag(leaves.database()), leaf.size());
                leaf.copyTo(part, at);
                left -= leaf.size();
            } else if (slot < Slots.ALL) {
                if (slot == 0) {
                    endPart();
                }
                left -= copyRows(slot++);
            } else {
                return false;
            }
        }
        return true;
    }

    /** Copies the slot's rows of {@code RowSpace.SLOT}, and returns their bytes. */
    private long copyRows(int slotNumber) {
        long copied = 0;
        for (Map.Entry<byte[], byte[]> entry : logState.slotRows.of(slotNumber).entrySet()) {
            byte[] key = entry.getKey();
            byte[] row = entry.getValue();
            int size = IndexFormat.ROW_HEADER_BYTES + key.length + row.length;
            int at = begin(IndexFormat.rowTag(slotNumber), size);
            LittleEndian.putInt(part, at, key.length);
            LittleEndian.putInt(part, at + 4, row.length);
            System.arraycopy(key, 0, part, at + IndexFormat.ROW_HEADER_BYTES, key.length);
            System.arraycopy(row, 0, part, at + size - row.length, row.length);
            copied += size;
        }
        return copied;
    }

    /** Reserves space for a page in the current part, or in a new one, and returns its offset. */
    private int begin(int slot, int size) {
        if (end + IndexFormat.SLOT_BYTES + size > part.length) {
            writePart();
            newPart(IndexFormat.SLOT_BYTES + size);
        }
        LittleEndian.putInt(part, end, slot);
        int at = end + IndexFormat.SLOT_BYTES;
        end = at + size;
        return at;
    }

    private void writePart() {
        byte[] written = part;
        int length = end;
        enqueue(() -> writer.write(written, length));
    }

    /** A part has pages or rows, and not both. */
    private void endPart() {
        if (end > IndexFormat.PART_HEADER_BYTES) {
            writePart();
            newPart(0);
        }
    }

    /** Queues the work, which is skipped if this save has failed. */
    private void enqueue(SerialIoExecutor.Work next) {
        CompletableFuture<Void> before = work;
        partsWaiting.incrementAndGet();
        work = background.run(() -> {
            partsWaiting.decrementAndGet();
            if (before.isCompletedExceptionally()) {
                before.join();
            }
            next.run();
        });
    }

    private void finish(LogPosition position, long lastBatch) {
        endPart();
        part = new byte[0];
        List<Segment> referenced = segments.all();
        referenced.removeIf(segment -> segment.isEmptiedBefore(savesStarted));
        byte[] segmentList = segmentList(position, lastBatch, referenced);
        enqueue(() -> {
            makeDurable(referenced);
            writer.finish(segmentList);
        });
    }

    /** The index may only refer to data that survives a power cut. */
    private void makeDurable(List<Segment> referenced) {
        try {
            for (Segment segment : referenced) {
                if (!segment.durable) {
                    boolean sealed = segment.sealed;
                    segment.file.force();
                    segment.durable = sealed;
                }
            }
            files.sync();
        } catch (IOException e) {
            throw guard.failed("sync the store", e);
        }
        syncs.sync(guard);
    }

    private static byte[] segmentList(
            LogPosition replayStart, long lastBatch, List<Segment> referenced) {
        int header = IndexFormat.PART_HEADER_BYTES;
        byte[] segmentList = new byte
                [header
                        + IndexFormat.LIST_HEADER_BYTES
                        + IndexFormat.SEGMENT_ENTRY_BYTES * referenced.size()];
        LittleEndian.putInt(segmentList, header, replayStart.segment());
        LittleEndian.putLong(segmentList, header + 8, replayStart.offset());
        LittleEndian.putLong(segmentList, header + 16, replayStart.batch());
        LittleEndian.putLong(segmentList, header + 24, lastBatch);
        LittleEndian.putInt(segmentList, header + 32, referenced.size());
        int next = header + IndexFormat.LIST_HEADER_BYTES;
        for (Segment segment : referenced) {
            LittleEndian.putInt(segmentList, next, segment.handle);
            LittleEndian.putInt(segmentList, next + 4, segment.number);
            LittleEndian.putInt(segmentList, next + 8, (int) segment.length);
            LittleEndian.putInt(segmentList, next + 12, segment.salt);
            next += IndexFormat.SEGMENT_ENTRY_BYTES;
        }
        return segmentList;
    }

    /** Call this method only after all background work has finished. */
    void close() throws IOException {
        writer.close();
    }
}
