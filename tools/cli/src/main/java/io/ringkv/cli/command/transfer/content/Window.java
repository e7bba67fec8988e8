package io.ringkv.cli.command.transfer.content;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** A sliding window of in-flight results: large enough to keep both servers busy, and small enough to bound memory. */
public final class Window<T> {
    private static final int IN_FLIGHT_MAX = 1_000;
    private static final long IN_FLIGHT_BYTES_MAX = 16 << 20;

    private record Pending<T>(CompletableFuture<T> result, long bytes) {}

    private final Consumer<T> consumer;
    private final Deque<Pending<T>> inFlight = new ArrayDeque<>();
    private long inFlightBytes;
    private @Nullable RuntimeException failure;

    /** @param consumer receives the results in the order in which they were added, on the adding thread */
    public Window(Consumer<T> consumer) {
        this.consumer = consumer;
    }

    /**
     * Adds a result, and waits for the oldest while the window is full.
     *
     * @param bytes the approximate memory that the result holds
     */
    public void add(CompletableFuture<T> result, long bytes) {
        inFlight.add(new Pending<>(result, bytes));
        inFlightBytes += bytes;
        while (inFlight.size() >= IN_FLIGHT_MAX || inFlightBytes >= IN_FLIGHT_BYTES_MAX) {
            awaitOldest();
        }
        if (failure != null) {
            finish();
        }
    }

    /** Waits for all remaining results, even after a failure, and then throws the first failure. */
    public void finish() {
        while (!inFlight.isEmpty()) {
            awaitOldest();
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void awaitOldest() {
        Pending<T> oldest = inFlight.remove();
        inFlightBytes -= oldest.bytes;
        try {
            consumer.accept(await(oldest.result));
        } catch (RuntimeException e) {
            failure = failure == null ? e : failure;
        }
    }

    /** Returns the result, or throws the exception that it failed with. */
    public static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
