package io.ringkv.node.server.search;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.port.SearchPort;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.DirectoryTrees;
import io.ringkv.runtime.process.OwnerOnlyFiles;
import io.ringkv.search.document.Stemmers;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.lucene.HeapShares;
import io.ringkv.search.lucene.LuceneIndex;
import io.ringkv.search.lucene.SnowballStemmers;
import io.ringkv.search.schema.Schema;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Runs a shard's search work on threads that exist only while they are needed. Each index has a directory named by its revision. */
public final class SearchThreads implements SearchPort, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SearchThreads.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 20;

    /** Searches take at most eight, so they never keep an index from its changes. */
    private static final int THREADS_MAX = 12;

    /** All shards share one heap. */
    private static final Object ALONE = new Object();

    private final ServerLoop loop;
    private final Path directory;
    private final int shards;
    private final LongSupplier spareDiskBytes;
    private final Phaser running = new Phaser(1);
    private final Semaphore graphTurn = new Semaphore(1, true);
    private volatile boolean isClosing;

    /** Its threads are never interrupted, because that would close the files that they are reading. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS_MAX,
            THREADS_MAX,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            work -> DaemonThreads.create("search", work));

    public SearchThreads(ServerLoop loop, Path directory, LongSupplier spareDiskBytes, int shards) {
        this.loop = loop;
        this.directory = directory;
        this.spareDiskBytes = spareDiskBytes;
        this.shards = shards;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Deletes the indexes that were dropped just before the last stop. Call it before any index is opened. */
    public void deleteAllExcept(Indexes current) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> kept = current.all().stream().map(this::directoryOf).toList();
        try (Stream<Path> all = Files.list(directory)) {
            all.filter(path -> !kept.contains(path)).forEach(SearchThreads::deleteTree);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn(
                    "the dropped search indexes in {} could not be deleted: {}",
                    directory,
                    e.toString());
        }
    }

    private Path directoryOf(IndexDefinition definition) {
        return directory.resolve(Long.toString(definition.revision()));
    }

    @Override
    public Stemmers stemmers() {
        return LuceneStores.STEMMERS;
    }

    @Override
    public IndexStore openStore(IndexDefinition definition, Schema schema) {
        try {
            OwnerOnlyFiles.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long heapBytes = loop.memory().budget().limitAlone(Purpose.INDEXES) / shards;
        return LuceneStores.open(
                directoryOf(definition),
                schema,
                definition.schemaText(),
                new HeapShares(heapBytes, graphTurn),
                spareDiskBytes);
    }

    /** Keeps the classes of Lucene from being loaded together with this one. */
    private static final class LuceneStores {
        static final Stemmers STEMMERS = new SnowballStemmers();

        static IndexStore open(
                Path directory,
                Schema schema,
                String definition,
                HeapShares heap,
                LongSupplier spareDiskBytes) {
            return LuceneIndex.open(directory, schema, definition, heap, spareDiskBytes);
        }
    }

    @Override
    public void deleteStore(IndexDefinition definition) {
        deleteTree(directoryOf(definition));
    }

    private static void deleteTree(Path root) {
        try {
            DirectoryTrees.delete(root);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Lane newLane() {
        return new OrderedTasks(this::run);
    }

    @Override
    public void run(Runnable work) {
        running.register();
        threads.execute(() -> {
            try {
                work.run();
            } catch (RuntimeException | Error failure) {
                fail(failure);
            } finally {
                running.arriveAndDeregister();
            }
        });
    }

    /** The core handles the failures of its work, except at the shutdown. */
    private void fail(Throwable failure) {
        if (isClosing) {
            LOG.warn(
                    "a search index could not be saved, and is checked at the next start: {}",
                    failure.toString());
        } else {
            loop.execute(actor -> {
                throw new IllegalStateException("search work failed", failure);
            });
        }
    }

    @Override
    public void runAlone(Runnable part) {
        synchronized (ALONE) {
            part.run();
        }
    }

    @Override
    public void runOnLoop(LongConsumer action) {
        if (!isClosing) {
            loop.execute(actor -> action.accept(loop.now()));
        }
    }

    /** Call this once the event loop has stopped, and before the core submits its last work. */
    public void beginClosing() {
        isClosing = true;
    }

    /** Waits for the last commits. */
    @Override
    public void close() {
        try {
            running.awaitAdvanceInterruptibly(
                    running.arrive(), CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            LOG.warn(
                    "the search indexes were not saved in time, and are checked at the next start");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.shutdown();
    }
}
