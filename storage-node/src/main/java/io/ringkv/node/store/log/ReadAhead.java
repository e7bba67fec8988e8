package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.runtime.process.DaemonThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Loads rows that are about to be read into the page cache. The store's thread reads one row at a time, but a disk can serve many
 * reads at once. Java lacks {@code posix_fadvise}, so other threads read the rows and discard them.
 */
final class ReadAhead {
    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);

    private static final int QUEUED_MAX = 128;
    private static final int IDLE_SECONDS = 10;

    /** The kernel reads the rest of a longer row ahead by itself. */
    private static final int BYTES_MAX = 64 << 10;

    /** Several times what a read from the page cache takes, and more than waking a thread costs. */
    private static final long SLOW_NANOS = 15_000;

    /** One read during which the thread was descheduled does not make the average slow. */
    private static final long SAMPLE_NANOS_MAX = 500_000;

    private static final int AVERAGED_READS = 64;

    private final Segments segments;
    private final ThreadPoolExecutor threads;
    private final ByteBuffer discarded = ByteBuffer.allocateDirect(BYTES_MAX);

    /** Concurrent updates may lose a sample. */
    private volatile long averageNanos;

    ReadAhead(Segments segments, int threadsMax) {
        this.segments = segments;
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        this.threads = new ThreadPoolExecutor(
                threadsMax,
                Math.max(1, threadsMax),
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUED_MAX),
                work -> DaemonThreads.create(group, "read-ahead", work),
                new ThreadPoolExecutor.DiscardPolicy());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Whether recent reads have had to wait for the disk. */
    boolean isWorthwhile() {
        return averageNanos > SLOW_NANOS && threads.getCorePoolSize() > 0;
    }

    /** Reads from a file, and notes how long that takes. Any thread may call it. */
    void timedRead(LogFile file, ByteBuffer into, long at) throws IOException {
        long startedAt = System.nanoTime();
        file.read(into, at);
        long sample = Math.min(System.nanoTime() - startedAt, SAMPLE_NANOS_MAX);
        long average = averageNanos;
        averageNanos = average + (sample - average) / AVERAGED_READS;
    }

    /** Starts to load a row, if there is one and the queue has space. */
    void start(long location) {
        if (location == RowLocation.NONE) {
            return;
        }
        LogFile file = segments.of(location).file;
        try {
            threads.execute(() -> load(file, location));
        } catch (OutOfMemoryError e) {
            LOG.warn("cannot start a thread, so rows are no longer read ahead: {}", e.getMessage());
            threads.setCorePoolSize(0);
        }
    }

    private void load(LogFile file, long location) {
        int size = Math.min(BYTES_MAX, RowLocation.size(location));
        try {
            timedRead(file, discarded.slice(0, size), RowLocation.offset(location));
        } catch (IOException e) {
            // The segment may have been freed. If the disk has failed, the real read reports that.
            LOG.debug("cannot read a row ahead: {}", e.toString());
        }
    }

    /** Interrupts no read, which would close its file. */
    void close() {
        threads.getQueue().clear();
        threads.shutdown();
    }
}
