package io.ringkv.integration.cluster;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes continuously with one thread per key, and measures the longest time that any thread went without an
 * acknowledgement.
 */
final class WriteGaps implements AutoCloseable {

    private static final long PAUSE_NANOS = 1_000_000L;

    private final List<Thread> threads = new ArrayList<>();
    private final List<AtomicLong> acks = new ArrayList<>();
    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicBoolean stopped = new AtomicBoolean();

    WriteGaps(List<String> keys, List<RealServer> viaNodes) {
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            RealServer node = viaNodes.get(i % viaNodes.size());
            AtomicLong count = new AtomicLong();
            acks.add(count);
            Thread thread = new Thread(() -> write(key, node, count), "gap-" + key);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    private void write(String key, RealServer node, AtomicLong count) {
        long last = System.nanoTime();
        while (!stopped.get()) {
            long sentAt = System.nanoTime();
            try (Wire wire = node.wire()) {
                while (!stopped.get()) {
                    sentAt = System.nanoTime();
                    Reply reply = wire.call("PUT " + key + " " + count);
                    if (reply.isOk()) {
                        long now = System.nanoTime();
                        long gap = now - last;
                        longestNanos.accumulateAndGet(gap, Math::max);
                        last = now;
                        count.incrementAndGet();
                    } else {
                        node.faults().clientError(sentAt, reply.toString());
                    }
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (IOException e) {
                node.faults().clientError(sentAt, e.toString());
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Waits until every key has this many more acknowledged writes. */
    void awaitMore(int count) {
        List<Long> before = acks.stream().map(AtomicLong::get).toList();
        Await.until(count + " more writes of each key", Duration.ofSeconds(30), () -> {
            for (int i = 0; i < acks.size(); i++) {
                if (acks.get(i).get() < before.get(i) + count) {
                    return false;
                }
            }
            return true;
        });
    }

    void reset() {
        longestNanos.set(0);
    }

    Duration longest() {
        return Duration.ofNanos(longestNanos.get());
    }

    @Override
    public void close() {
        stopped.set(true);
        for (Thread thread : threads) {
            try {
                thread.join(5_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
