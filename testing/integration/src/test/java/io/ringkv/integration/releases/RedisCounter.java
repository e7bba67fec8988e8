package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** A Redis client that increments counters through each node in turn. Every sum must account for the increments before it. */
final class RedisCounter implements AutoCloseable {
    private static final int KEYS = 20;
    private static final long PAUSE_NANOS = 4_000_000L;

    private final List<RealServer> nodes;
    private final String prefix = "counter:" + UUID.randomUUID() + ":";
    private final long[] lastSum = new long[KEYS];
    private final int[] attemptsSinceLastAck = new int[KEYS];
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean stopped;

    RedisCounter(List<RealServer> nodes) {
        this.nodes = nodes;
        this.running = CompletableFuture.runAsync(
                this::run, task -> new Thread(task, "redis-counter").start());
    }

    private void run() {
        for (int round = 0; !stopped; round++) {
            long connectedAt = System.nanoTime();
            try (RespWire wire = new RespWire(nodes.get(round % nodes.size()).port())) {
                for (int key = 0; key < KEYS; key++) {
                    increment(wire, key);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (IOException e) {
                nodes.get(0).faults().clientError(connectedAt, "INCR: " + e);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void increment(RespWire wire, int key) throws IOException {
        attemptsSinceLastAck[key]++;
        long sentAt = System.nanoTime();
        String reply = wire.call("INCR", prefix + key);
        if (reply.startsWith(":")) {
            long sum = Long.parseLong(reply.substring(1).strip());
            assertThat(sum)
                    .as("counter %d", key)
                    .isBetween(lastSum[key] + 1, lastSum[key] + attemptsSinceLastAck[key]);
            lastSum[key] = sum;
            attemptsSinceLastAck[key] = 0;
            acknowledged.incrementAndGet();
        } else {
            assertThat(reply).matches("(?s)-(TRYAGAIN|CLUSTERDOWN|LOADING|UNKNOWN) .*");
            nodes.get(0).faults().clientError(sentAt, "INCR: " + reply);
        }
    }

    void awaitMore(int count) {
        int target = acknowledged.get() + count;
        Await.until(
                "more increments",
                Tool.TIMEOUT,
                () -> acknowledged.get() >= target || running.isDone());
    }

    /** Stops the client, and fails if it has seen a wrong sum or an unexpected error. */
    void check() {
        close();
        running.join();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
