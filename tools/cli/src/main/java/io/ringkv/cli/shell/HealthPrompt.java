package io.ringkv.cli.shell;

import io.ringkv.client.core.Health;
import io.ringkv.runtime.process.DaemonThreads;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A prompt that shows the cluster's recent health. A background thread fetches the health, so the prompt shows the last
 * result without waiting.
 */
public final class HealthPrompt implements AutoCloseable {
    /** The result of a health check; the health is null if no server responded. */
    private record CheckResult(@Nullable Health health) {}

    /** The longest wait for a forced refresh; short enough not to disturb the user. */
    private static final long WAIT_MILLIS = 1_500;

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<@Nullable Health> healthCheck;
    private final ExecutorService executor;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private volatile @Nullable CheckResult lastResult;
    private volatile long lastResultAt;

    /** @param healthCheck runs on another thread, and returns null if no server responds */
    public HealthPrompt(Supplier<@Nullable Health> healthCheck) {
        this.healthCheck = healthCheck;
        this.executor =
                Executors.newSingleThreadExecutor(task -> DaemonThreads.create("health", task));
        refresh();
    }

    /** Starts a health check, unless one is in flight. */
    public void refresh() {
        if (inFlight.compareAndSet(false, true)) {
            executor.execute(this::check);
        }
    }

    private void check() {
        try {
            lastResult = new CheckResult(healthCheck.get());
            lastResultAt = System.nanoTime();
        } finally {
            inFlight.set(false);
        }
    }

    /** Always starts a health check, and waits briefly for its result. */
    public void refreshAndWait() {
        try {
            CompletableFuture.runAsync(this::check, executor)
                    .get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The next prompt shows the result.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the check in flight; for tests. */
    void awaitCheck() {
        CompletableFuture.runAsync(() -> {}, executor).join();
    }

    /** @param state what the shell shows after the health, such as the database */
    public String text(boolean coloured, String state) {
        CheckResult last = lastResult;
        if (last != null && System.nanoTime() - lastResultAt > FRESH_NANOS) {
            refresh();
        }
        if (last == null) {
            return "kv" + state + "> ";
        }
        Health health = last.health();
        String word = health == null ? "unreachable" : health.name().toLowerCase(Locale.ROOT);
        String name = health == Health.HEALTHY ? "kv" : "kv (" + word + ")";
        return (coloured ? "\u001b[" + colour(health) + "m" + name + "\u001b[0m" : name) + state
                + "> ";
    }

    private static int colour(@Nullable Health health) {
        if (health == Health.HEALTHY) {
            return 32;
        }
        return health == Health.DEGRADED ? 33 : 31;
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
