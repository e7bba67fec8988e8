package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.IndexWalk;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.segment.BatchReader;
import io.ringkv.node.store.log.segment.FileAppender;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentHeader;
import io.ringkv.node.store.log.segment.SegmentPreallocator;
import io.ringkv.node.store.log.segment.Segments;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Compacts segments: it copies their live rows (the newest row of each key) to another segment. Delete records are not
 * copied, since a saved index replaces the log before a segment is removed. The rows of a damaged segment are found
 * through the index, so that damage to dead rows does no harm.
 */
final class Cleaner {
    private static final Logger LOG = LoggerFactory.getLogger(Cleaner.class);

    private record LiveRow(int space, int slot, byte[] key, long location) {}
    /** The size of one write. More would block requests, and less would take more writes. */
    private static final int MOVE_BATCH_BYTES = 8 << 10;

    private static final int RETAINED_BUFFER_BYTES_MAX = 1 << 20;

    private final SegmentPreallocator preallocator;
    private final Segments segments;
    private final LogState logState;
    private final LogConfig config;
    private final FileAppender appender;
    private final RowReader rows;
    private final KeyRef key;
    private final long storeId;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer buffer = BatchReader.newBuffer();
    private final byte[] header = new byte[SegmentHeader.BYTES];

    private @Nullable Segment source;
    private @Nullable BatchReader reader;
    private @Nullable IndexWalk walk;
    private @Nullable Segment target;
    private byte[] data = new byte[2 * MOVE_BATCH_BYTES];
    private int end = Records.BATCH_HEADER_BYTES;
    private long[] locations = new long[64];
    private int records;

    Cleaner(
            SegmentPreallocator preallocator,
            Segments segments,
            LogState logState,
            LogConfig config,
            FileAppender appender,
            RowReader rows,
            long storeId) {
        this.preallocator = preallocator;
        this.segments = segments;
        this.logState = logState;
        this.config = config;
        this.appender = appender;
        this.rows = rows;
        this.key = new KeyRef(storeId);
        this.storeId = storeId;
    }

    boolean isCleaning() {
        return source != null;
    }

    void begin(Segment next) {
        source = next;
        reader = new BatchReader(next.file, next.salt, SegmentHeader.BYTES, next.length, buffer);
    }

    /** Abandons the current segment. Each of its rows has either been moved or stays where it is. */
    void stop() {
        source = null;
        reader = null;
        walk = null;
        clear();
    }

    /**
     * Continues the compaction for about this many bytes.
     *
     * @return the segment if it is empty now
     * @throws IOException if rows cannot be written. Nothing is lost, and the same segment can be cleaned again
     */
    @Nullable
    Segment clean(long bytes) throws IOException {
        Segment from = source;
        BatchReader batches = reader;
        if (from == null || batches == null) {
            return null;
        }
        for (long left = bytes; left > 0; ) {
            int read = walk == null ? copyBatch(from, batches) : copyByIndex(from, walk);
            if (read < 0 || from.liveBytes == 0) {
                moveRows();
                stop();
                return from;
            }
            left -= read;
        }
        return null;
    }

    /** Returns the bytes read, or -1 at the end of the segment. */
    private int copyBatch(Segment from, BatchReader batches) throws IOException {
        try {
            int skipped = batches.nextLength();
            if (skipped > 0 && !from.mayBeLive(batches.offset(), skipped)) {
                batches.skip(skipped);
                return skipped;
            }
            if (!batches.next()) {
                return batches.offset() < from.length
                        ? fallBackToIndex(from, "is damaged at " + batches.offset())
                        : -1;
            }
        } catch (IOException e) {
            return fallBackToIndex(from, "cannot be read (" + e.getMessage() + ")");
        }
        int length = Records.batchLength(batches.data(), batches.batch());
        copyRows(from, batches, length);
        moveIfBatchFull();
        return length;
    }

    private int fallBackToIndex(Segment from, String problem) {
        LOG.warn(
                "{} {}; its live rows are checked and moved one by one. Check the disk",
                Segment.name(from.number),
                problem);
        from.isDamaged = true;
        walk = new IndexWalk(logState.index);
        return 0;
    }

    /**
     * Copies the segment's rows that the next page of the index points to. Returns the bytes read, or -1 after the last
     * page.
     */
    private int copyByIndex(Segment from, IndexWalk pages) throws IOException {
        HashPage page = pages.next();
        if (page == null) {
            return -1;
        }
        int read = page.size();
        List<LiveRow> found = new ArrayList<>();
        for (int i = 0; i < page.count(); i++) {
            if (page.location(i) != RowLocation.NONE && segments.of(page.location(i)) == from) {
                found.add(new LiveRow(page.space(i), pages.slot(), page.key(i), page.location(i)));
            }
        }
        for (LiveRow row : found) {
            byte[] record = rows.record(key.set(row.space, row.slot, row.key), row.location);
            int size = Records.size(record, 0);
            add(record, 0, size, row.location);
            read += size;
            moveIfBatchFull();
        }
        return read;
    }

    private void moveIfBatchFull() throws IOException {
        if (end >= MOVE_BATCH_BYTES) {
            moveRows();
        }
    }

    private void copyRows(Segment from, BatchReader batches, int length) {
        byte[] batchData = batches.data();
        int batch = batches.batch();
        int prefetched = 0;
        for (int record = batch + Records.BATCH_HEADER_BYTES, size;
                record < batch + length;
                record += size) {
            size = Records.size(batchData, record);
            long offset = batches.offset() + record - batch;
            if (!from.mayBeLive(offset, 1)) {
                continue;
            }
            if (record >= prefetched) {
                prefetched = logState.prefetch.from(batchData, record, batch + length, false);
            }
            long location = RowLocation.of(from.handle, offset, size);
            if ((Records.changes(batchData, record) & Records.PUT) != 0
                    && Records.space(batchData, record) != SlotRows.SPACE
                    && logState.index.get(key.set(batchData, record)) == location) {
                add(batchData, record, size, location);
            }
        }
    }

    private void add(byte[] batchData, int record, int size, long location) {
        if (size > data.length - end) {
            data = Arrays.copyOf(data, Math.max(2 * data.length, end + size));
        }
        if (records == locations.length) {
            locations = Arrays.copyOf(locations, 2 * records);
        }
        System.arraycopy(batchData, record, data, end, size);
        Records.toggleSalt(data, end, segments.of(location).salt);
        end += size;
        locations[records++] = location;
    }

    /** Writes the copied rows. Only then may the index point to their new locations. */
    private void moveRows() throws IOException {
        if (records == 0) {
            return;
        }
        Segment to = target;
        if (to == null || to.length + end > config.segmentBytes(segments.liveBytes())) {
            to = newTarget(to);
        }
        int headerBytes = to.length == 0 ? SegmentHeader.BYTES : 0;
        Records.putBatchHeader(data, 0, end, 0, records, crc);
        Records.toggleBatchSalt(data, to.salt);
        appender.append(to, header, headerBytes, data, end);
        segments.grew(to, headerBytes + end);
        int record = Records.BATCH_HEADER_BYTES;
        for (int i = 0; i < records; i++) {
            int size = Records.size(data, record);
            long location = RowLocation.of(to.handle, to.length - end + record, size);
            logState.moved(key.set(data, record), locations[i], location);
            record += size;
        }
        clear();
    }

    private Segment newTarget(@Nullable Segment full) throws IOException {
        Segment next = preallocator.add();
        new SegmentHeader(SegmentHeader.CLEANED, storeId, next.number, 0, 0, 0, next.salt)
                .encode(header);
        if (full != null) {
            full.sealed = true;
        }
        target = next;
        return next;
    }

    private void clear() {
        end = Records.BATCH_HEADER_BYTES;
        records = 0;
        if (data.length > RETAINED_BUFFER_BYTES_MAX) {
            data = new byte[2 * MOVE_BATCH_BYTES];
        }
    }
}
