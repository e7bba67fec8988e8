package io.ringkv.node.warmup;

import io.ringkv.protocol.view.View;
import io.ringkv.runtime.process.DirectoryTrees;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Sends a bounded number of requests to a scratch cluster, once the real node is idle, and until it has work. */
public final class WarmUp implements AutoCloseable {
    /** The system property that makes a standalone server warm up the code of replication too. */
    public static final String REPLICATED = "kv.warmup.replicated";

    /** The start of the log message at the end. */
    public static final String FINISHED = "warmed up";

    /** The slot tables of the scratch nodes are outside of the memory budget. */
    private static final long HEAP_BYTES_MIN = 240L << 20;

    /** Scratch data must not take the space that the store needs to recover from a full disk. */
    private static final long DISK_BYTES_MIN = 1L << 30;

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int REQUESTS = 60_000;
    private static final int REPLICATED_NODES = 3;
    private static final long BURST_MILLIS = 120;

    /** The pauses leave the cores to the compilers. Threads with a low priority could delay a garbage collection instead. */
    private static final long PAUSE_MILLIS = 100;

    /** Bounds both the wait for an idle moment and the warm-up. A busy node gets warm by its own work. */
    private static final int CHECKS_MAX = 200;

    private static final int IDLE_CHECKS_MIN = 4;

    /** A single command, such as {@code kv status}, does not end the warm-up. */
    private static final int BUSY_CHECKS_MAX = 10;

    private final ScratchSettings settings;
    private final Supplier<View> view;
    private final BooleanSupplier wasBusy;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "warm-up");

    /**
     * @param view returns the view of the real node
     * @param wasBusy whether the real node has had work since the previous call
     */
    public WarmUp(ScratchSettings settings, Supplier<View> view, BooleanSupplier wasBusy) {
        this.settings = settings;
        this.view = view;
        this.wasBusy = wasBusy;
    }

    /** Whether the launcher asks for a warm-up, and the JVM has the optimizing compiler, which takes most of the time. */
    public static boolean isEnabled() {
        return Boolean.getBoolean("kv.warmup")
                && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .noneMatch("-XX:TieredStopAtLevel=1"::equals);
    }

    public static boolean fitsInto(long heapBytes, long freeDiskBytes) {
        return heapBytes >= HEAP_BYTES_MIN && freeDiskBytes >= DISK_BYTES_MIN;
    }

    /** Deletes the scratch data that a killed process may have left, and starts the warm-up if it is wanted. */
    public void start(boolean isWanted) {
        try {
            DirectoryTrees.delete(settings.directory());
        } catch (IOException e) {
            failed(e);
        }
        if (isWanted) {
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((failed, failure) -> failed(failure));
            thread.start();
        }
    }

    private void run() {
        try {

            if (awaitIdle()) {
                LOG.info("{} with {} requests on scratch data", FINISHED, sendRequests(REQUESTS));
            }
        } catch (IOException e) {
            failed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void failed(Throwable failure) {
        stop.countDown();
        LOG.warn(
                "the warm-up has failed, so the first requests are slower: {}", failure.toString());
    }

    private boolean awaitIdle() throws InterruptedException {
        int checks = 0;
        int idleChecks = 0;
        while (checks < CHECKS_MAX && idleChecks < IDLE_CHECKS_MIN && !isStoppedAfterPause()) {
            if (view.get().formed()) {
                checks++;
                idleChecks = wasBusy.getAsBoolean() ? 0 : idleChecks + 1;
            }
        }
        return idleChecks == IDLE_CHECKS_MIN;
    }

    /** Returns how many were sent. */
    int sendRequests(int requestsMax) throws IOException, InterruptedException {
        try (ScratchCluster cluster = new ScratchCluster(settings, this::failed);
                ScratchClients clients = new ScratchClients()) {
            cluster.start(
                    view.get().replicas() > 1 || Boolean.getBoolean(REPLICATED)
                            ? REPLICATED_NODES
                            : 1);
            clients.connect(cluster.ports().get(0), cluster.password());
            int sent = 0;
            int busyChecks = 0;
            for (int i = 0;
                    i < CHECKS_MAX
                            && sent < requestsMax
                            && busyChecks < BUSY_CHECKS_MAX
                            && !isStoppedAfterPause();
                    i++) {
                busyChecks = wasBusy.getAsBoolean() ? busyChecks + 1 : 0;
                long pauseAt = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BURST_MILLIS);
                while (busyChecks == 0 && System.nanoTime() < pauseAt) {
                    sent += clients.sendRound();
                }
            }
            return sent;
        }
    }

    private boolean isStoppedAfterPause() throws InterruptedException {
        return stop.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Stops the warm-up. If that takes long, the next start deletes the scratch data. */
    @Override
    public void close() {
        stop.countDown();
        try {
            thread.join(10 * PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
