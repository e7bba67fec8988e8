package io.ringkv.runtime.auth;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Hashes passwords on a separate thread, one at a time, so that other requests never wait for hashing. Only a few jobs
 * per client address may be queued, so a client that tries many passwords delays nobody else. For the event loop thread
 * only.
 */
public final class PasswordWorker implements AutoCloseable {
    private static final int WAITING_MAX = 500;
    private static final int WAITING_PER_ADDRESS_MAX = 4;
    private static final long IDLE_SECONDS = 10;

    private final Executor loop;
    private final ThreadPoolExecutor thread;
    private final Map<String, Integer> waiting = new HashMap<>();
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
        int waitingForAddress = waiting.getOrDefault(address, 0);
        if (allWaiting >= WAITING_MAX || waitingForAddress >= WAITING_PER_ADDRESS_MAX) {
            return false;
        }
        allWaiting++;
        waiting.put(address, waitingForAddress + 1);
        thread.execute(() -> {
            T result = work.get();
            loop.execute(() -> {
                allWaiting--;
                waiting.computeIfPresent(address, (any, count) -> count > 1 ? count - 1 : null);
                callback.accept(result);
            });
        });
        return true;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
