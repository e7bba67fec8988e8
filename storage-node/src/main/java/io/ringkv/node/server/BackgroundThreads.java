package io.ringkv.node.server;

import io.ringkv.node.port.Background;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DaemonThreads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Runs long work on separate threads. A script is stopped after five seconds without progress. The work's calls into the core and its completion run
 * on the node's event loop. An exception in the work stops the node, as it would on the loop.
 */
final class BackgroundThreads implements Background, AutoCloseable {
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    /** In a smaller part of the budget, large operations would mostly restart each other. */
    private static final long BYTES_PER_THREAD = 96L << 20;

    private static final int CONCURRENCY_MAX = 4;

    private final ServerLoop loop;
    private final int concurrency;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(work -> DaemonThreads.create("script", work));

    BackgroundThreads(ServerLoop loop) {
        this.loop = loop;
        this.concurrency = (int) Math.max(
                1,
                Math.min(CONCURRENCY_MAX, loop.memory().budget().totalBytes() / BYTES_PER_THREAD));
    }

    @Override
    public int concurrency() {
        return concurrency;
    }

    @Override
    public WorkHandle submit(Work work) {
        RunningWork running = new RunningWork(work);
        threads.execute(running);
        return running;
    }

    private final class RunningWork implements CoreAccess, WorkHandle, Runnable {
        private final Work work;
        private final boolean hasTimeLimit;
        private final LoopPauses pauses = new LoopPauses();
        private long deadline = System.nanoTime() + TIMEOUT_NANOS;
        private volatile boolean cancelled;

        RunningWork(Work work) {
            this.work = work;
            this.hasTimeLimit = work.mayNotEnd();
        }

        @Override
        public void run() {
            try {
                work.run(this);
            } catch (Throwable failure) {
                loop.execute(actor -> rethrow(failure));
                return;
            }
            loop.execute(actor -> work.onFinished(loop.now()));
        }

        @Override
        public void cancel() {
            cancelled = true;
        }

        @Override
        public boolean isCancelled() {
            return cancelled
                    || hasTimeLimit && System.nanoTime() - deadline > 0
                    || Thread.currentThread().isInterrupted();
        }

        @Override
        public void runOnLoop(Runnable action) {
            await(continuation -> {
                action.run();
                continuation.run();
            });
        }

        @Override
        public void read(Runnable action) {
            pauses.read(action, this::await);
            restartTimeLimit();
        }

        @Override
        public Reply askNode(Request request) {
            Reply[] reply = new Reply[1];
            await(continuation -> {
                CompletableFuture<Void> unused = loop.submit(request).thenAccept(result -> {
                    reply[0] = result;
                    continuation.run();
                });
            });
            return reply[0];
        }

        @Override
        public void suspend(Consumer<Runnable> takeContinuation) {
            await(takeContinuation);
            restartTimeLimit();
        }

        @Override
        public void restartTimeLimit() {
            deadline = System.nanoTime() + TIMEOUT_NANOS;
        }

        private void await(Consumer<Runnable> takeContinuation) {
            if (isCancelled()) {
                throw new WorkCancelledException();
            }
            CountDownLatch done = new CountDownLatch(1);
            loop.execute(actor -> takeContinuation.accept(done::countDown));
            try {
                done.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new WorkCancelledException();
            }
        }
    }

    private static void rethrow(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure instanceof StoreException ofStore) {
            throw ofStore;
        }
        throw new IllegalStateException("background work failed", failure);
    }

    /** Interrupts all work. Call it after the event loop has stopped, since the work may be waiting for the loop. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
