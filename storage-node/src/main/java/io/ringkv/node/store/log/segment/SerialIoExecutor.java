package io.ringkv.node.store.log.segment;

import io.ringkv.runtime.process.DaemonThreads;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs slow file work for the writer thread in the background, one task after another. */
public final class SerialIoExecutor {
    private final Executor executor;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    public SerialIoExecutor(Executor executor) {
        this.executor = executor;
    }

    /**
     * Returns a single-thread executor whose thread exits soon when it is idle, so it needs no shutdown. An embedded cluster waits for
     * its thread group when it closes, so the thread belongs to the caller's group, not to that of the thread that submits a task.
     */
    public static Executor thread() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        ThreadPoolExecutor thread = new ThreadPoolExecutor(
                1,
                1,
                200,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                work -> DaemonThreads.create(group, "store", work));
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }

    /** A task that does file IO. */
    @FunctionalInterface
    public interface Work {
        void run() throws IOException;
    }

    /** Does this work after all work before it, even if that failed. */
    public CompletableFuture<Void> run(Work work) {
        CompletableFuture<Void> next = last.thenRunAsync(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
        last = next.exceptionally(failure -> null);
        return next;
    }

    /**
     * Waits for all work. The wait is uninterruptible, because interrupting a thread that uses a file would close the
     * file.
     */
    public void awaitAll() {
        last.join();
    }
}
