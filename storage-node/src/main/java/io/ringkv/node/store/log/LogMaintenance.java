package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.SpareFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;

/**
 * Bounds the size of the log's files. After each write it compacts a little, saves a little of the index for the next
 * startup, and removes emptied segments once recovery no longer needs them. Without writes it does the same at a fixed
 * rate, because a full disk refuses most writes.
 */
final class LogMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(LogMaintenance.class);

    /** Compaction starts when the log is this many times the size of the live rows. */
    private static final double SPACE_AMPLIFICATION_MAX = 2;

    /** Compacting a segment with a larger live fraction would free too little space for the work. */
    private static final double LIVE_FRACTION_MAX = 0.9;

    /** Segments are at most two thirds live when they are cleaned, so this frees more than is written. */
    private static final int READ_BYTES_PER_WRITTEN_BYTE = 4;

    /** An index is smaller than the rows, so less than a quarter of their size is written during a save. */
    private static final int COPIED_BYTES_PER_WRITTEN_BYTE = 4;

    private final Segments segments;
    private final LogFiles files;
    private final LogConfig config;
    private final Scans scans;
    private final SpareFiles spares;
    private final Cleaner cleaner;
    private final IndexSaver saver;
    private final @Nullable SavedIndex savedIndex;

    /**
     * The work of one tick equals that after a write of this size. With a tick every 40 ms, 25 MB of an index are saved
     * in a second.
     */
    private static final int BYTES_PER_TICK = 256 << 10;

    /**
     * After about ten seconds without a write, the store counts as idle: a restart could come at any moment, and saving
     * the index delays no client.
     */
    private static final int IDLE_TICKS = 250;

    /** The bytes replayed at startup plus those written since. */
    private long written;

    private long writtenAtLastSave;

    /** The bytes written plus the credit for ticks. Work that has failed is retried at {@link #retryAt}. */
    private long progress;

    private long retryAt;
    private boolean diskIsFull;

    /** How many saves of the index had started when the last segment was emptied. */
    private int savesAtLastEmptied = -1;

    private int ticksSinceWrite;
    private @Nullable LogPosition logEnd;

    LogMaintenance(
            Segments segments,
            LogFiles files,
            LogConfig config,
            Scans scans,
            SpareFiles spares,
            Cleaner cleaner,
            IndexSaver saver,
            @Nullable SavedIndex savedIndex,
            long replayed) {
        this.segments = segments;
        this.files = files;
        this.config = config;
        this.scans = scans;
        this.spares = spares;
        this.cleaner = cleaner;
        this.saver = saver;
        this.savedIndex = savedIndex;
        this.written = replayed;
    }

    /** Call this method after each write. */
    void wrote(int bytes, LogPosition end) {
        written += bytes;
        progress += bytes;
        logEnd = end;
        ticksSinceWrite = 0;
        if (loadIndexStep(bytes)) {
            saveIndex(bytes, end);
            clean(bytes);
        }
    }

    /** Call this method regularly, whether there are writes or not. Its work is small, so that it blocks no request. */
    void tick(boolean diskIsFull) {
        this.diskIsFull = diskIsFull;
        ticksSinceWrite++;
        progress += BYTES_PER_TICK;
        LogPosition end = logEnd;
        if (loadIndexStep(BYTES_PER_TICK) && end != null) {
            saveIndex(BYTES_PER_TICK, end);
            if (isEager()) {
                clean(BYTES_PER_TICK);
                removeEmptied();
            }
        }
        trimSpares();
    }

    /** Whether to free space without waiting for writes. */
    private boolean isEager() {
        return diskIsFull || ticksSinceWrite > IDLE_TICKS;
    }

    /**
     * Loads a little of the saved index, and returns whether all of it is loaded. All other work needs the whole index.
     */
    private boolean loadIndexStep(int bytes) {
        return savedIndex == null
                || savedIndex.readSome((long) READ_BYTES_PER_WRITTEN_BYTE * bytes);
    }

    /** @param bytes how much was written; the work is proportional to it */
    private void saveIndex(int bytes, LogPosition end) {
        if (saver.copy((long) COPIED_BYTES_PER_WRITTEN_BYTE * bytes, end.batch())) {
            if (saver.lastCompletedSave() == saver.savesStarted()) {
                removeEmptied();
            } else {
                retryLater();
            }
        }
        if (progress >= retryAt && !saver.isSaving() && needsIndexSave()) {
            writtenAtLastSave = written;
            saver.begin(end);
        }
    }

    private long segmentBytes() {
        return config.segmentBytes(segments.liveBytes());
    }

    private void retryLater() {
        retryAt = progress + segmentBytes();
    }

    /** Emptied segments wait for a new index, and a long log would make the next start slow. */
    private boolean needsIndexSave() {
        long live = segments.liveBytes();

        if (isEager()
                && emptiedSegmentsAwaitSave()
                && !cleaner.isCleaning()
                && candidate() == null) {
            return true;
        }
        if (ticksSinceWrite > IDLE_TICKS) {
            return written - writtenAtLastSave > Math.max(segmentBytes(), live / 32);
        }
        // The index of small rows is as large as they are, so frequent saves would double the
        // writes.
        return Math.max(segments.emptiedBytes(), written - writtenAtLastSave)
                > Math.max(4 * segmentBytes(), live / 4);
    }

    private boolean emptiedSegmentsAwaitSave() {
        return savesAtLastEmptied >= saver.lastCompletedSave();
    }

    private void clean(int bytes) {
        if (progress < retryAt) {
            return;
        }
        if (!cleaner.isCleaning()) {
            Segment candidate = candidate();
            if (candidate == null) {
                return;
            }
            if (candidate.liveBytes == 0) {
                emptied(candidate);
                return;
            }
            cleaner.begin(candidate);
        }
        try {
            Segment emptied = cleaner.clean((long) READ_BYTES_PER_WRITTEN_BYTE * bytes);
            if (emptied != null) {
                emptied(emptied);
            }
        } catch (IOException e) {
            LOG.warn("cannot compact the log of the store, and will try again: {}", e.toString());
            cleaner.stop();
            retryLater();
        }
    }

    private void emptied(Segment segment) {
        savesAtLastEmptied = saver.savesStarted();
        segments.emptied(segment, saver.savesStarted(), scans.opened());
    }

    /** Returns the segment that frees the most space for the least work; null if none needs compaction. */
    private @Nullable Segment candidate() {
        long used = segments.bytes() - segments.emptiedBytes();
        boolean isCompact = used < SPACE_AMPLIFICATION_MAX * segments.liveBytes()
                || used < config.segmentsMin() * segmentBytes();
        if (isCompact && !diskIsFull) {
            return null;
        }
        Segment best = null;
        double lowestLiveFraction = LIVE_FRACTION_MAX;
        for (Segment segment : segments.all()) {
            double live = (double) segment.liveBytes / segment.length;
            if (segment.sealed && !segment.isEmptied() && live < lowestLiveFraction) {
                best = segment;
                lowestLiveFraction = live;
            }
        }
        return best == null || hasSpaceFor(best) ? best : null;
    }

    /** Moved rows take space before their segment is removed. Most free space is left to deletes and the saved index. */
    private boolean hasSpaceFor(Segment candidate) {
        long moved =
                candidate.liveBytes + (emptiedSegmentsAwaitSave() ? segments.emptiedBytes() : 0);
        return !diskIsFull || candidate.liveBytes == 0 || moved <= files.usableBytes() / 2;
    }

    /** Cursors that were opened before a segment was emptied may still read from it. */
    private void removeEmptied() {
        for (Segment segment : segments.all()) {
            if (segment.isEmptiedBefore(saver.lastCompletedSave())
                    && scans.allClosed(segment.cursorsOpenedBefore)) {
                segments.remove(segment);
                spares.add(segment);
            }
        }
        trimSpares();
    }

    private void trimSpares() {
        if (isEager() || !config.recycles().getAsBoolean()) {
            spares.deleteAll();
        } else {
            spares.retainFor(segmentBytes());
        }
    }
}
