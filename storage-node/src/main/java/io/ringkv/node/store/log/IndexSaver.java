package io.ringkv.node.store.log;

import io.ringkv.hashing.Slots;
import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.IndexWalk;
import io.ringkv.node.store.log.index.KeyLeaf;
import io.ringkv.node.store.log.index.ListWalk;
import io.ringkv.node.store.log.segment.Condition;
import io.ringkv.node.store.log.segment.Helper;
import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.Syncs;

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
    private final Content content;
    private final Syncs syncs;
    private final Condition condition;
    private final Helper helper;
    private final AtomicInteger partsWaiting = new AtomicInteger();

    private int begun;
    private int valid;
    private @Nullable IndexWalk walk;
    private ListWalk leaves;
    /** The {@code RowSpace.SLOT} rows of the slots below this one have been copied. */
    private int slot;

    private @Nullable LogPosition from;
    private byte[] part = {};
    private int end;
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

    IndexSaver(
            LogFiles files,
            Segments segments,
            Content content,
            Syncs syncs,
            Condition condition,
            Helper helper,
            long storeId) {
        this.files = files;
        this.segments = segments;
        this.content = content;
        this.leaves = new ListWalk(content::listed);
        this.syncs = syncs;
        this.condition = condition;
        this.helper = helper;
        this.writer = new IndexWriter(files, storeId);
    }

    /** Returns how many saves have started. */
    int begun() {
        return begun;
    }

    /** Returns the number of the last completed save, which a restart would use; 0 if this process has none. */
    int valid() {
        return valid;
    }

    boolean isSaving() {
        return from != null;
    }

    void begin(LogPosition position) {
        begun++;
        from = position;
        walk = new IndexWalk(content.index);
        leaves = new ListWalk(content::listed);
        slot = 0;
        newPart(0);
        work = helper.run(writer::begin);
    }

    private void newPart(int bytesMin) {
        part = new byte[Math.max(PART_BYTES, IndexForm.PART_HEAD + bytesMin)];
        end = IndexForm.PART_HEAD;
    }

    /**
     * Copies about this many bytes of pages.
     *
     * @return whether a save has finished, successfully or not
     */
    boolean copy(long bytes, long lastBatch) {
        LogPosition position = from;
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
        from = null;
        try {
            work.join();
            valid = begun;
        } catch (CompletionException e) {
            condition.check();
            LOG.warn(
                    "cannot save the index of the store, and will try again: {}",
                    String.valueOf(e.getCause()));
            var unused = helper.run(writer::giveUp);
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
                int at = begin(IndexForm.leafOf(leaves.database()), KeyLeaf.BYTES);
                leaf.copyTo(part, at);
                left -= KeyLeaf.BYTES;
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
    private long copyRows(int of) {
        long copied = 0;
        for (Map.Entry<byte[], byte[]> one : content.slotRows.of(of).entrySet()) {
            byte[] key = one.getKey();
            byte[] row = one.getValue();
            int size = IndexForm.ROW_HEAD + key.length + row.length;
            int at = begin(IndexForm.rowOf(of), size);
            LittleEndian.putInt(part, at, key.length);
            LittleEndian.putInt(part, at + 4, row.length);
            System.arraycopy(key, 0, part, at + IndexForm.ROW_HEAD, key.length);
            System.arraycopy(row, 0, part, at + size - row.length, row.length);
            copied += size;
        }
        return copied;
    }

    /** Reserves space for a page in the current part, or in a new one, and returns its offset. */
    private int begin(int slot, int size) {
        if (end + IndexForm.SLOT + size > part.length) {
            writePart();
            newPart(IndexForm.SLOT + size);
        }
        LittleEndian.putInt(part, end, slot);
        int at = end + IndexForm.SLOT;
        end = at + size;
        return at;
    }

    private void writePart() {
        byte[] written = part;
        int length = end;
        then(() -> writer.write(written, length));
    }

    /** A part has pages or rows, and not both. */
    private void endPart() {
        if (end > IndexForm.PART_HEAD) {
            writePart();
            newPart(0);
        }
    }

    /** Queues the work, which is skipped if this save has failed. */
    private void then(Helper.Work next) {
        CompletableFuture<Void> before = work;
        partsWaiting.incrementAndGet();
        work = helper.run(() -> {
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
        List<Segment> named = segments.all();
        named.removeIf(segment -> segment.isEmptiedBefore(begun));
        byte[] list = list(position, lastBatch, named);
        then(() -> {
            makeDurable(named);
            writer.finish(list);
        });
    }

    /** The index may only refer to data that survives a power cut. */
    private void makeDurable(List<Segment> named) {
        try {
            for (Segment segment : named) {
                if (!segment.durable) {
                    boolean sealed = segment.sealed;
                    segment.file.force();
                    segment.durable = sealed;
                }
            }
            files.sync();
            syncs.sync(condition);
        } catch (IOException e) {
            throw condition.failed("sync the store", e);
        }
    }

    private static byte[] list(LogPosition from, long lastBatch, List<Segment> named) {
        int head = IndexForm.PART_HEAD;
        byte[] list =
                new byte[head + IndexForm.LIST_HEAD + IndexForm.LISTED_SEGMENT * named.size()];
        LittleEndian.putInt(list, head, from.segment());
        LittleEndian.putLong(list, head + 8, from.offset());
        LittleEndian.putLong(list, head + 16, from.batch());
        LittleEndian.putLong(list, head + 24, lastBatch);
        LittleEndian.putInt(list, head + 32, named.size());
        int next = head + IndexForm.LIST_HEAD;
        for (Segment segment : named) {
            LittleEndian.putInt(list, next, segment.handle);
            LittleEndian.putInt(list, next + 4, segment.number);
            LittleEndian.putLong(list, next + 8, segment.length);
            next += IndexForm.LISTED_SEGMENT;
        }
        return list;
    }

    /** Call this method when no work is left. */
    void close() throws IOException {
        writer.close();
    }
}
