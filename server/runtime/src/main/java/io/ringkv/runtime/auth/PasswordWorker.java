package io.ringkv.runtime.auth;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Hashes passwords on a separate thread, one at a time, so that other requests never wait for hashing, and guessing is slow.
 * Client addresses take turns, so one that tries many passwords delays another by one check. For the event loop thread only.
 */
public final class PasswordWorker implements AutoCloseable {
    private static final int WAITING_MAX = 2_500;
    private static final int WAITING_PER_ADDRESS_MAX = 1_000;

    /** The last places are kept for addresses with few jobs, so that two long queues lock nobody out. */
    private static final int RESERVED = 500;

    private static final int FEW_JOBS = 4;
    private static final long IDLE_SECONDS = 10;

    private final Executor loop;
    private final ThreadPoolExecutor thread;

    /** The addresses in the order of their turns. The first job of the first one is running. */
    private final Map<String, Deque<Supplier<Runnable>>> waiting = new LinkedHashMap<>();

    private int allWaiting;

    /** @param loop runs the callbacks on the event loop thread */
    public PasswordWorker(Executor loop) {
        this.loop = loop;
        this.thread = new ThreadPoolExecutor(
                1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    Thread worker = new Thread(work, "passwords");
                    worker.setDaemon(true);
                    return worker;
                });
        thread.allowCoreThreadTimeOut(true);
    }

    /** Returns false, and does nothing, if the queue or this address's share of it is full. */
    <T> boolean submit(String address, Supplier<T> work, Consumer<T> callback) {
        int own = waiting.containsKey(address) ? waiting.get(address).size() : 0;
        if (own >= WAITING_PER_ADDRESS_MAX
                || allWaiting >= WAITING_MAX - (own < FEW_JOBS ? 0 : RESERVED)) {
            return false;
        }
        waiting.computeIfAbsent(address, any -> new ArrayDeque<>()).add(() -> {
            T result = work.get();
            return () -> callback.accept(result);
        });
        if (++allWaiting == 1) {
            startNext();
        }
        return true;
    }

    private void startNext() {
        String address = waiting.keySet().iterator().next();
        Supplier<Runnable> job = waiting.values().iterator().next().element();
        thread.execute(() -> {
            Runnable callback = resultOf(job);
            loop.execute(() -> {
                endTurnOf(address);
                callback.run();
            });
        });
    }

    /** A bug is thrown on the event loop. On this thread it would leave all later jobs waiting, unnoticed. */
    private static Runnable resultOf(Supplier<Runnable> job) {
        try {
            return job.get();
        } catch (RuntimeException bug) {
            return () -> {
                throw bug;
            };
        }
    }

    private void endTurnOf(String address) {
        Deque<Supplier<Runnable>> jobs = Objects.requireNonNull(waiting.remove(address));
        jobs.remove();
        if (!jobs.isEmpty()) {
            waiting.put(address, jobs);
        }
        if (--allWaiting > 0) {
            startNext();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
