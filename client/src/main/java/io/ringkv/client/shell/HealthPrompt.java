package io.ringkv.client.shell;

import io.ringkv.client.Health;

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
    private record Heard(@Nullable Health health) {}

    /** The longest wait for a forced refresh; short enough not to disturb the user. */
    private static final long RENEW_MILLIS = 1_500;

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<@Nullable Health> question;
    private final ExecutorService aside;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile @Nullable Heard heard;
    private volatile long heardAt;

    /** @param question runs on another thread, and returns null if no server responds */
    public HealthPrompt(Supplier<@Nullable Health> question) {
        this.question = question;
        this.aside = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "health");
            thread.setDaemon(true);
            return thread;
        });
        refresh();
    }

    /** Starts a health check, unless one is in flight. */
    public void refresh() {
        if (asking.compareAndSet(false, true)) {
            aside.execute(this::ask);
        }
    }

    private void ask() {
        try {
            heard = new Heard(question.get());
            heardAt = System.nanoTime();
        } finally {
            asking.set(false);
        }
    }

    /** Always starts a health check, and waits briefly for its result. */
    public void renew() {
        try {
            CompletableFuture.runAsync(this::ask, aside).get(RENEW_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The next prompt shows the result.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the check in flight; for tests. */
    void awaitAnswer() {
        CompletableFuture.runAsync(() -> {}, aside).join();
    }

    public String text(boolean coloured) {
        Heard last = heard;
        if (last != null && System.nanoTime() - heardAt > FRESH_NANOS) {
            refresh();
        }
        if (last == null) {
            return "kv> ";
        }
        Health health = last.health();
        String word = health == null ? "unreachable" : health.name().toLowerCase(Locale.ROOT);
        String name = health == Health.HEALTHY ? "kv" : "kv (" + word + ")";
        return coloured ? "\u001b[" + colour(health) + "m" + name + "\u001b[0m> " : name + "> ";
    }

    private static int colour(@Nullable Health health) {
        if (health == Health.HEALTHY) {
            return 32;
        }
        return health == Health.DEGRADED ? 33 : 31;
    }

    @Override
    public void close() {
        aside.shutdownNow();
    }
}
