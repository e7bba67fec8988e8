package io.ringkv.embedded;

import io.ringkv.protocol.Reply;
import io.ringkv.transport.FlightRecorderEvents;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The threads of one cluster, and its first failure. The servers are started from a thread of this group, so that all
 * their threads inherit it.
 */
final class ServerThreads extends ThreadGroup {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedRingKv.class);
    private static final long REPLY_SECONDS_MAX = 60;
    private static final long END_SECONDS_MAX = 10;
    private static final long POLL_MILLIS = 10;

    @FunctionalInterface
    interface Work {
        void run() throws Exception;
    }

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final AtomicBoolean isReported = new AtomicBoolean();

    static {
        if (!FlightRecorderEvents.disable()) {
            LOG.debug("Netty's flight recorder events stay on");
        }
    }

    ServerThreads() {
        super("ringkv");
    }

    @Override
    public void uncaughtException(Thread thread, Throwable thrown) {
        fail(thrown);
    }

    void fail(Throwable thrown) {
        LOG.error("the embedded RingKV has failed", thrown);
        failure.complete(thrown);
    }

    /** Waits for the work even if the caller is interrupted, because it could otherwise start a server unnoticed. */
    void run(Work work) {
        join(start(work));
    }

    CompletableFuture<Boolean> start(Work work) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                work.run();
                done.complete(true);
            } catch (Exception | Error e) {
                done.completeExceptionally(e);
            }
        };
        new Thread(this, task, "start").start();
        return done;
    }

    static void join(CompletableFuture<Boolean> done) {
        try {
            done.join();
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw cause instanceof IllegalArgumentException
                    ? new IllegalArgumentException(cause.getMessage(), cause)
                    : new IllegalStateException(
                            "RingKV cannot start: " + cause.getMessage(), cause);
        }
    }

    /** Waits for a server's reply, which never comes if the server has failed. */
    Reply await(CompletableFuture<Reply> reply) {
        try {
            CompletableFuture.anyOf(reply, failure).get(REPLY_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a server", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("a server has not replied", e);
        }
        reportFailure();
        return reply.getNow(Reply.notFound());
    }

    void until(String description, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(REPLY_SECONDS_MAX);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("timed out after " + REPLY_SECONDS_MAX
                        + " s waiting until " + description + "; see the logger io.ringkv");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Closes a resource. An error is reported later, so that the others are closed too. */
    void release(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            fail(e);
        }
    }

    /** Throws the first failure, once. */
    void reportFailure() {
        if (failure.isDone() && !isReported.getAndSet(true)) {
            Throwable cause = failure.join();
            throw new IllegalStateException("a server has failed: " + cause.getMessage(), cause);
        }
    }

    void awaitEnd() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(END_SECONDS_MAX);
        try {
            for (List<Thread> alive = alive(); !alive.isEmpty(); alive = alive()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    LOG.warn("these threads have not ended: {}", alive);
                    return;
                }
                TimeUnit.NANOSECONDS.timedJoin(alive.get(0), left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Thread> alive() {
        Thread[] found = new Thread[activeCount() + 1];
        return Arrays.asList(found).subList(0, enumerate(found));
    }
}
