package io.ringkv.benchmarks;

import io.ringkv.cli.bench.Workload;
import io.ringkv.client.RingKvClient;

import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends puts at a fixed rate (open loop), and prints one line per second. Its arguments are {@code host:port rate
 * seconds keys [database]}. Latency counts from a put's scheduled time, so it includes queueing. With a rate of 0, each key is put
 * once, as fast as possible. With a negative rate, keys are put as fast as possible until the time is over.
 */
public final class SteadyLoad {
    private static final int IN_FLIGHT_MAX = 20_000;
    private static final int UNTHROTTLED_IN_FLIGHT_MAX = 400;
    private static final int VALUE_BYTES = 100;
    private static final long SECOND = 1_000_000_000L;

    private final RingKvClient client;
    private final int keys;
    private final byte[] value = new byte[VALUE_BYTES];
    private final Semaphore permits;
    private final AtomicLong failed = new AtomicLong();
    private final long[] latencyNanos = new long[1 << 20];
    private int latencyCount;
    private long sent;

    private SteadyLoad(RingKvClient client, int keys, int inFlightMax) {
        this.client = client;
        this.keys = keys;
        this.permits = new Semaphore(inFlightMax);
        Arrays.fill(value, (byte) 'v');
    }

    public static void main(String[] args) throws InterruptedException {
        if (args.length != 4 && args.length != 5) {
            System.err.println("usage: host:port rate seconds keys [database]");
            System.exit(2);
        }

        int rate = Integer.parseInt(args[1]);
        int seconds = Integer.parseInt(args[2]);
        int keys = Integer.parseInt(args[3]);
        int database = args.length == 5 ? Integer.parseInt(args[4]) : 0;
        try (RingKvClient client = RingKvClient.connect(args[0])) {
            SteadyLoad load = new SteadyLoad(
                    client.database(database),
                    keys,
                    rate > 0 ? IN_FLIGHT_MAX : UNTHROTTLED_IN_FLIGHT_MAX);
            if (rate == 0) {
                load.fill();
            } else {
                load.run(rate, seconds);
            }
        }
    }

    private void fill() throws InterruptedException {
        long began = System.nanoTime();
        while (sent < keys) {
            put(System.nanoTime());
        }
        awaitAll(UNTHROTTLED_IN_FLIGHT_MAX);
        double seconds = (System.nanoTime() - began) / (double) SECOND;
        System.out.printf(
                Locale.ROOT,
                "filled keys=%d seconds=%.1f failed=%d%n",
                keys,
                seconds,
                failed.get());
    }

    private void run(int rate, int seconds) throws InterruptedException {
        long began = System.nanoTime();
        for (int second = 0; second < seconds; second++) {
            long until = began + (second + 1) * SECOND;
            for (long due = due(began, rate); due < until; due = due(began, rate)) {
                while (System.nanoTime() < due) {
                    LockSupport.parkNanos(Math.min(500_000L, due - System.nanoTime()));
                }
                put(rate > 0 ? due : System.nanoTime());
            }
            report(second);
        }
        awaitAll(rate > 0 ? IN_FLIGHT_MAX : UNTHROTTLED_IN_FLIGHT_MAX);
    }

    /** Returns when the next put is due, on the clock of {@link System#nanoTime}. */
    private long due(long began, int rate) {
        return rate > 0 ? began + (long) (sent * (double) SECOND / rate) : System.nanoTime();
    }

    private void put(long due) throws InterruptedException {
        byte[] key = Workload.ascii(String.format(Locale.ROOT, "key:%010d", sent * 7919 % keys));
        sent++;
        permits.acquire();
        var unused = client.put(key, value).whenComplete((written, failure) -> {
            permits.release();
            if (failure == null) {
                recordLatency(System.nanoTime() - due);
            } else if (failed.getAndIncrement() == 0) {
                System.err.println(failure);
            }
        });
    }

    private synchronized void recordLatency(long tookNanos) {
        if (latencyCount < latencyNanos.length) {
            latencyNanos[latencyCount++] = tookNanos;
        }
    }

    private synchronized void report(int second) {
        long[] sorted = Arrays.copyOf(latencyNanos, latencyCount);
        Arrays.sort(sorted);
        latencyCount = 0;
        System.out.printf(
                Locale.ROOT,
                "second=%d at=%d done=%d p50=%.2fms p99=%.2fms max=%.1fms failed=%d%n",
                second,
                System.currentTimeMillis() / 1000,
                sorted.length,
                quantileMillis(sorted, 0.5),
                quantileMillis(sorted, 0.99),
                quantileMillis(sorted, 1),
                failed.get());
    }

    private static double quantileMillis(long[] sorted, double quantile) {
        return sorted.length == 0
                ? 0
                : sorted[(int) Math.min(sorted.length - 1L, (long) (quantile * sorted.length))]
                        / 1e6;
    }

    private void awaitAll(int inFlightMax) throws InterruptedException {
        permits.acquire(inFlightMax);
    }
}
