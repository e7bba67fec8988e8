package io.ringkv.node.store.log;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.StoreErrors;
import io.ringkv.node.store.SyncMark;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.segment.FileAppender;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogSyncer;
import io.ringkv.node.store.log.segment.SegmentPreallocator;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.SerialIoExecutor;
import io.ringkv.node.store.log.segment.SpareFiles;
import io.ringkv.node.store.log.segment.StoreGuard;
import io.ringkv.node.store.log.segment.StoreId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * Opens a log store. It refuses a log that ends before the last synced batch, and does so before modifying any readable
 * data. Otherwise it syncs the recovered log, because a killed process may have left it only in the page cache.
 */
final class LogRecovery {
    /**
     * Batch numbers skipped at each startup, so that no stale batch beyond the end of the log can pass for a later one.
     */
    private static final long BATCH_NUMBER_GAP = 1L << 32;

    final StoreGuard guard;
    final LogConfig config;
    final PageMemory memory;
    final Segments segments = new Segments();
    final long storeId;
    final LogState logState;
    final Replay replay;
    final LogSyncer syncs;
    private final LogFiles files;
    private final FileAppender appender = new FileAppender();
    final @Nullable SavedIndex savedIndex;
    final SerialIoExecutor background;
    final SpareFiles spares;
    final SegmentPreallocator preallocator;

    private LogRecovery(
            Path directory, LogFiles files, LogConfig config, PageMemory memory, Executor executor)
            throws IOException {
        this.guard = new StoreGuard(directory);
        this.config = config;
        this.files = files;
        this.background = new SerialIoExecutor(executor);
        this.storeId = StoreId.readOrCreate(files, guard);
        this.spares = new SpareFiles(files, background, storeId);
        this.preallocator = new SegmentPreallocator(files, segments, spares, background, storeId);
        this.memory = memory;
        this.logState = new LogState(memory, segments, storeId);
        this.replay = new Replay(files, segments, logState, guard, storeId);
        IndexFile saved = IndexFile.open(files, guard, storeId);
        this.savedIndex = saved == null ? null : restore(saved);
        replay.run(saved == null ? null : saved.position());
        logState.finishReplay();
        long synced = Math.max(SyncMark.numberIn(directory), saved == null ? 0 : saved.lastBatch());
        if (replay.lastBatch() < synced) {
            throw guard.corrupt(
                    "it has lost the end of its log: writes up to " + synced + " were synced, and "
                            + replay.lastBatch() + " are there; " + replay.describeDamage());
        }
        replay.syncAndCleanUp();
        SyncMark mark = SyncMark.open(directory);
        mark.raiseTo(replay.lastBatch());
        this.syncs = new LogSyncer(files, mark, config.concurrentSyncs());
    }

    private SavedIndex restore(IndexFile file) throws IOException {
        file.restore(segments, files);
        SavedIndex saved = new SavedIndex(file, memory, segments, logState, guard, storeId);
        saved.restore();
        return saved;
    }

    /** @param executor runs slow work, one task at a time */
    static LogStore open(Path directory, LogFiles files, LogConfig config, Executor executor) {
        PageMemory memory = new PageMemory(config.indexBytes());
        try {
            Files.createDirectories(directory);
            return new LogStore(new LogRecovery(directory, files, config, memory, executor));
        } catch (IOException e) {
            memory.abandon();
            throw StoreErrors.of("open the store", directory, e);
        } catch (StoreException e) {
            memory.abandon();
            throw e;
        }
    }

    long firstBatch() {
        return replay.lastBatch() == 0 ? 1 : replay.lastBatch() + BATCH_NUMBER_GAP;
    }

    LogAppender logAppender() {
        return new LogAppender(preallocator, segments, syncs, storeId, replay, appender, config);
    }

    IndexSaver saver() {
        return new IndexSaver(files, segments, logState, syncs, guard, background, storeId);
    }

    LogMaintenance maintenance(Scans scans, RowReader rows, IndexSaver saver) {
        Cleaner cleaner =
                new Cleaner(preallocator, segments, logState, config, appender, rows, storeId);
        return new LogMaintenance(
                segments, files, config, scans, spares, cleaner, saver, savedIndex, replay.bytes());
    }
}
