package io.ringkv.node.server;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.directory.SavedView;
import io.ringkv.node.port.DiskEvents;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.Percentiles;
import io.ringkv.node.port.RecentTimes;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.runtime.ServerLoop;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs slow disk operations on other threads, and reports to the core on its event loop. Views and users have a thread of
 * their own, so they never wait for a sync of the store, which runs where the {@link SyncPolicy} says. An error stops the
 * process, because the node could no longer guarantee durability.
 */
final class FileNodeDisk implements NodeDisk, AutoCloseable {
    private static final long STOP_SECONDS = 5;

    private final OpenStore store;
    private final ServerLoop loop;
    private final Consumer<View> onSaved;
    private final Consumer<Throwable> onFailure;
    private final boolean everyWriteSynced;
    private final SyncPolicy syncPolicy;
    private final RecentTimes syncTimes = new RecentTimes();
    private final ScheduledExecutorService diskThread =
            Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "disk"));

    /** The core limits the syncs in flight, and so the number of these threads. */
    private final ExecutorService syncThreads =
            Executors.newCachedThreadPool(work -> new Thread(work, "sync"));

    private final ExecutorService viewThread =
            Executors.newSingleThreadExecutor(work -> new Thread(work, "views"));
    private volatile View newest;

    /** Only the event loop uses this. */
    private long inputsAtLastSync;
    /** Only the thread that saves views uses this. */
    private View saved;

    /**
     * @param saved the view on the disk at the start; {@link View#none} if there is none
     * @param onSaved receives each later view, on the thread that has saved it
     */
    FileNodeDisk(
            OpenStore store,
            ServerLoop loop,
            View saved,
            Consumer<View> onSaved,
            Consumer<Throwable> onFailure) {
        this.onSaved = onSaved;
        this.store = store;
        this.loop = loop;
        this.newest = saved;
        this.saved = saved;
        this.onFailure = onFailure;
        this.everyWriteSynced = store.directory().everyWriteSynced();
        this.syncPolicy = new SyncPolicy(store.concurrentSyncs());
    }

    /**
     * Saves a view. The first view binds this disk to its cluster. If views arrive faster than the disk saves them,
     * only the newest is written.
     */
    @Override
    public void saveView(View view) {
        newest = view;
        viewThread.execute(() -> guarded(() -> {
            View next = newest;
            if (next != saved) {
                store.directory().joinCluster(next.clusterId());
                store.directory().raiseFormat(next.format());
                measured(() -> store.directory()
                        .saveView(new SavedView(next.epoch(), ViewCodec.encode(next))));
                saved = next;
            }
            notifyCore(core -> core.viewSaved(loop.now(), view.epoch()));
            onSaved.accept(next);
        }));
    }

    @Override
    public void saveCatalog(Catalog catalog) {
        viewThread.execute(() -> guarded(() -> {
            store.directory().saveCatalog(catalog.encode());
            notifyCore(core -> core.catalogSaved(loop.now(), catalog));
        }));
    }

    /** Returns the newest view, which may not be saved yet. Any thread may call it. */
    View newestView() {
        return newest;
    }

    @Override
    public void registered(long incarnation, boolean suspect) {
        submit(() -> store.directory().markRegistered(incarnation, suspect));
    }

    @Override
    public void sync(long batch) {
        long inputs = loop.inputCount() - inputsAtLastSync;
        inputsAtLastSync += inputs;
        if (everyWriteSynced && syncPolicy.syncsOnLoop(inputs)) {
            // The turn's output goes first. Without the poll, one pipeline could chain turns and
            // syncs for long.
            loop.executeAfterPoll(actor -> {
                syncStore();
                ((DiskEvents) actor).synced(loop.now(), batch);
            });
        } else {
            syncThreads.execute(() -> guarded(() -> {
                syncStore();
                notifyCore(core -> core.synced(loop.now(), batch));
            }));
        }
    }

    private void syncStore() {
        if (store.isInMemory()) {
            store.sync();
        } else {
            syncPolicy.record(measured(store::sync));
        }
    }

    @Override
    public int concurrentSyncs() {
        return syncPolicy.concurrentSyncs();
    }

    @Override
    public void markSuspectAndExit(StoreException cause) {
        submit(() -> {
            store.directory().markSuspectOnDisk();
            throw cause;
        });
    }

    /** Returns the duration in nanoseconds. */
    private long measured(Runnable sync) {
        long startedAt = System.nanoTime();
        sync.run();
        long nanos = System.nanoTime() - startedAt;
        syncTimes.record(nanos);
        return nanos;
    }

    @Override
    public Percentiles latency() {
        return syncTimes.percentiles();
    }

    private void notifyCore(Consumer<DiskEvents> event) {
        loop.execute(actor -> event.accept((DiskEvents) actor));
    }

    /** Runs the work after all work that was submitted before. */
    void submit(Runnable work) {
        diskThread.execute(() -> guarded(work));
    }

    /** Repeats the work at this interval, between other work. */
    void schedule(long millis, Runnable work) {
        var unused = diskThread.scheduleWithFixedDelay(
                () -> guarded(work), 0, millis, TimeUnit.MILLISECONDS);
    }

    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (Throwable failure) {
            onFailure.accept(failure);
        }
    }

    /** Finishes all submitted work. Call it after the event loop has stopped. */
    @Override
    public void close() {
        finish(viewThread);
        finish(syncThreads);
        finish(diskThread);
    }

    private static void finish(ExecutorService worker) {
        worker.shutdown();
        try {
            if (!worker.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the disk did not finish in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
