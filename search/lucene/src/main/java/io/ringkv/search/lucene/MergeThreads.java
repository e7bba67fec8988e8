package io.ringkv.search.lucene;

import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeScheduler;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.store.Directory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Runs merges on threads that exit when there are no more. Unlike Lucene's scheduler, it never
 * makes a writer wait, and keeps a failure for the owner of the index instead of printing it.
 */
final class MergeThreads extends MergeScheduler {
    /** Small merges go on beside a long one. */
    private static final int THREADS_MAX = 2;

    private final Semaphore vacancies = new Semaphore(THREADS_MAX);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final LongSupplier spareDiskBytes;

    MergeThreads(LongSupplier spareDiskBytes) {
        this.spareDiskBytes = spareDiskBytes;
    }

    @Override
    public void merge(MergeSource source, MergeTrigger trigger) {
        while (source.hasPendingMerges() && vacancies.tryAcquire()) {
            MergePolicy.OneMerge first = source.getNextMerge();
            if (first == null) {
                vacancies.release();
            } else {
                start(source, first);
            }
        }
    }

    private void start(MergeSource source, MergePolicy.OneMerge first) {
        Thread thread = new Thread(() -> run(source, first), "search-merge");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, cause) -> failure.compareAndSet(null, cause));
        try {
            thread.start();
        } catch (OutOfMemoryError noThread) {
            // Otherwise closing the writer would wait for this merge forever.
            source.onMergeFinished(first);
            vacancies.release();
            throw noThread;
        }
    }

    private void run(MergeSource source, MergePolicy.OneMerge first) {
        try {
            for (MergePolicy.OneMerge merge = first; merge != null; merge = source.getNextMerge()) {
                if (merge instanceof GraphMergePolicy.GraphMerge withGraphs) {
                    withGraphs.runInTurn(source);
                } else {
                    source.merge(merge);
                }
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure.compareAndSet(null, e);
            return;
        } finally {
            vacancies.release();
        }
        // A merge may have been added while there was no vacancy.
        merge(source, MergeTrigger.MERGE_FINISHED);
    }

    boolean isRunning() {
        return vacancies.availablePermits() < THREADS_MAX;
    }

    void throwIfFailed() {
        Throwable cause = failure.get();
        if (cause instanceof IOException io) {
            throw new UncheckedIOException("a merge has failed", io);
        }
        if (cause != null) {
            throw new IllegalStateException("a merge has failed", cause);
        }
    }

    @Override
    public Directory wrapForMerge(MergePolicy.OneMerge merge, Directory directory) {
        return new AbortableDirectory(directory, merge, spareDiskBytes);
    }
}
