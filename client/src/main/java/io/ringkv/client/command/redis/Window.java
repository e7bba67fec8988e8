package io.ringkv.client.command.redis;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** A sliding window of in-flight results: large enough to keep both servers busy, and small enough to bound memory. */
public final class Window<T> {
    private static final int OPEN_MAX = 1_000;
    private static final long OPEN_BYTES_MAX = 16 << 20;

    private record Open<T>(CompletableFuture<T> result, long bytes) {}

    private final Consumer<T> taken;
    private final Deque<Open<T>> open = new ArrayDeque<>();
    private long openBytes;
    private @Nullable RuntimeException failure;

    /** @param taken receives the results in the order in which they were added, on the adding thread */
    public Window(Consumer<T> taken) {
        this.taken = taken;
    }

    /**
     * Adds a result, and waits for the oldest while the window is full.
     *
     * @param bytes the approximate memory that the result holds
     */
    public void add(CompletableFuture<T> result, long bytes) {
        open.add(new Open<>(result, bytes));
        openBytes += bytes;
        while (open.size() >= OPEN_MAX || openBytes >= OPEN_BYTES_MAX) {
            takeOldest();
        }
        if (failure != null) {
            finish();
        }
    }

    /** Waits for all remaining results, even after a failure, and then throws the first failure. */
    public void finish() {
        while (!open.isEmpty()) {
            takeOldest();
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void takeOldest() {
        Open<T> oldest = open.remove();
        openBytes -= oldest.bytes;
        try {
            taken.accept(await(oldest.result));
        } catch (RuntimeException e) {
            failure = failure == null ? e : failure;
        }
    }

    /** Returns the result, or throws the exception that it failed with. */
    public static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException own ? own : e;
        }
    }
}
