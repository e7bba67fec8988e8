package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.FileAppender;
import io.ringkv.node.store.log.segment.LogSyncer;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentHeader;
import io.ringkv.node.store.log.segment.SegmentPreallocator;
import io.ringkv.node.store.log.segment.Segments;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Appends batches to the log. A batch never spans two segments. A segment's header is written together with its first
 * batch, and names the previous segment and its valid length. So whatever a crash has left beyond that length is never
 * read.
 */
final class LogAppender {
    private static final int BATCHES_PER_FILL_MIN = 16;

    private final SegmentPreallocator preallocator;
    private final Segments segments;
    private final LogSyncer syncs;
    private final long storeId;
    private final LogConfig config;
    private final FileAppender appender;
    private final byte[] header = new byte[SegmentHeader.BYTES];

    private @Nullable Segment newest;
    private int previousSegment;
    private long previousLength;
    private long zeroFilledTo;

    /** @param replay the completed replay, after whose end the log continues */
    LogAppender(
            SegmentPreallocator preallocator,
            Segments segments,
            LogSyncer syncs,
            long storeId,
            Replay replay,
            FileAppender appender,
            LogConfig config) {
        this.preallocator = preallocator;
        this.segments = segments;
        this.syncs = syncs;
        this.storeId = storeId;
        this.config = config;
        this.appender = appender;
        this.previousSegment = replay.lastSegment();
        this.previousLength = replay.lastLength();
    }

    /** Returns the segment at whose end the batch was written. */
    Segment append(byte[] batch, int length, long number) throws IOException {
        Segment segment = newest;
        int headerBytes = 0;
        if (segment == null || segment.length + length > segmentBytes()) {
            segment = startSegment(segment, number);
            headerBytes = SegmentHeader.BYTES;
        }
        Records.toggleBatchSalt(batch, segment.salt);
        appender.append(segment, header, headerBytes, batch, length);
        // The caller may write the same batch again.
        Records.toggleBatchSalt(batch, segment.salt);
        segments.grew(segment, headerBytes + length);
        zeroFill(segment, length);
        return segment;
    }

    /**
     * Syncing a file that has grown also commits the journal of the file system, which takes twice as long as syncing an
     * overwrite. For large batches, writing every byte twice would cost more. Replay treats the zeros as a torn write.
     */
    private void zeroFill(Segment segment, int batchBytes) throws IOException {
        if (segment.length > zeroFilledTo
                && batchBytes < config.zeroFillBytes() / BATCHES_PER_FILL_MIN) {
            appender.writeZeros(segment.file, segment.length, config.zeroFillBytes());
            zeroFilledTo = segment.length + config.zeroFillBytes();
        }
    }

    private Segment startSegment(@Nullable Segment full, long firstBatch) throws IOException {
        if (full != null) {
            full.sealed = true;
            previousSegment = full.number;
            previousLength = full.length;
        }
        Segment next = preallocator.add();
        new SegmentHeader(
                        SegmentHeader.LOG,
                        storeId,
                        next.number,
                        previousSegment,
                        previousLength,
                        firstBatch,
                        next.salt)
                .encode(header);
        syncs.add(next);
        newest = next;
        zeroFilledTo = next.recycledBytes;
        return next;
    }

    private long segmentBytes() {
        return config.segmentBytes(segments.liveBytes());
    }
}
