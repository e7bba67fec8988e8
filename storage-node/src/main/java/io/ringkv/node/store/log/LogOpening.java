package io.ringkv.node.store.log;

import io.ringkv.node.store.StoreErrors;
import io.ringkv.node.store.SyncMark;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.segment.Condition;
import io.ringkv.node.store.log.segment.FileAppender;
import io.ringkv.node.store.log.segment.Helper;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.NewSegments;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.StoreId;
import io.ringkv.node.store.log.segment.Syncs;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * Opens a log store. It refuses a log that ends before the last synced batch, and does so before modifying any readable
 * data. Otherwise it syncs the recovered log, because a killed process may have left it only in the page cache.
 */
final class LogOpening {
    /**
     * Batch numbers skipped at each startup, so that no stale batch beyond the end of the log can pass for a later one.
     */
    private static final long NUMBERS_LEFT_OUT = 1L << 32;

    final Condition condition;
    final LogConfig config;
    final PageMemory memory = new PageMemory();
    final Segments segments = new Segments();
    final long storeId;
    final Content content;
    final Replay replay;
    final Syncs syncs;
    private final LogFiles files;
    private final FileAppender appender = new FileAppender();
    final @Nullable SavedIndex savedIndex;
    final Helper helper;
    final NewSegments newSegments;

    private LogOpening(Path directory, LogFiles files, LogConfig config, Executor executor)
            throws IOException {
        this.condition = new Condition(directory);
        this.config = config;
        this.files = files;
        this.helper = new Helper(executor);
        this.newSegments = new NewSegments(files, segments, helper);
        this.storeId = StoreId.in(files, condition);
        this.content = new Content(memory, segments, storeId);
        this.replay = new Replay(files, segments, content, condition, storeId);
        IndexFile saved = IndexFile.open(files, condition, storeId);
        this.savedIndex = saved == null ? null : restore(saved);
        replay.run(saved == null ? null : saved.position());
        content.started();
        long synced = Math.max(SyncMark.numberIn(directory), saved == null ? 0 : saved.lastBatch());
        if (replay.lastBatch() < synced) {
            throw condition.corrupt("it has lost the end of its log: writes up to " + synced
                    + " were synced, and " + replay.lastBatch() + " are there; " + replay.damage());
        }
        replay.settle();
        SyncMark mark = SyncMark.open(directory);
        mark.raiseTo(replay.lastBatch());
        this.syncs = new Syncs(files, mark);
    }

    private SavedIndex restore(IndexFile file) throws IOException {
        file.restore(segments, files);
        SavedIndex saved = new SavedIndex(file, memory, segments, content, condition, storeId);
        saved.restore();
        return saved;
    }

    /** @param executor runs slow work, one task at a time */
    static LogStore open(Path directory, LogFiles files, LogConfig config, Executor executor) {
        try {
            Files.createDirectories(directory);
            return new LogStore(new LogOpening(directory, files, config, executor));
        } catch (IOException e) {
            throw StoreErrors.of("open the store", directory, e);
        }
    }

    long firstBatch() {
        return replay.lastBatch() == 0 ? 1 : replay.lastBatch() + NUMBERS_LEFT_OUT;
    }

    LogEnd logEnd() {
        return new LogEnd(newSegments, segments, syncs, storeId, replay, appender, config);
    }

    IndexSaver saver() {
        return new IndexSaver(files, segments, content, syncs, condition, helper, storeId);
    }

    Upkeep upkeep(Scans scans, RowReader rows, IndexSaver saver) {
        Cleaner cleaner =
                new Cleaner(newSegments, segments, content, config, appender, rows, storeId);
        return new Upkeep(
                segments, files, config, scans, helper, cleaner, saver, savedIndex, replay.bytes());
    }
}
