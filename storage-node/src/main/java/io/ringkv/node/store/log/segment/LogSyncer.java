package io.ringkv.node.store.log.segment;

import io.ringkv.node.store.SyncMark;

import java.io.IOException;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the log durable. One thread adds segments and records what it has written, and any threads may sync. */
public final class LogSyncer {
    private final LogFiles files;
    private final SyncMark mark;
    private final int concurrentSyncs;
    private final Semaphore permits;
    private final Queue<UnsyncedSegment> unsynced = new ConcurrentLinkedQueue<>();
    private final AtomicLong synced;
    private volatile long written;

    /** @param concurrentSyncs how many syncs may be in flight; further ones wait */
    public LogSyncer(LogFiles files, SyncMark mark, int concurrentSyncs) {
        this.files = files;
        this.mark = mark;
        this.concurrentSyncs = concurrentSyncs;
        this.permits = new Semaphore(concurrentSyncs, true);
        this.synced = new AtomicLong(mark.number());
    }

    /** Call this method before the first write to the segment. */
    public void add(Segment segment) throws IOException {
        unsynced.add(UnsyncedSegment.open(files, segment, concurrentSyncs));
    }

    /** Records that all batches up to this one are written. */
    public void wrote(long batch) {
        written = batch;
    }

    /** @param guard gets a failure before the next sync may start, which then fails too */
    public void sync(StoreGuard guard) {
        permits.acquireUninterruptibly();
        try {
            guard.check();
            long batch = written;
            if (batch > synced.get()) {
                syncSegments();
                synced.accumulateAndGet(batch, Math::max);
                mark.raiseTo(batch);
            }
        } catch (IOException e) {
            throw guard.failed("sync the store", e);
        } finally {
            permits.release();
        }
    }

    private void syncSegments() throws IOException {
        Iterator<UnsyncedSegment> segments = unsynced.iterator();
        while (segments.hasNext()) {
            if (segments.next().sync()) {
                segments.remove();
            }
        }
    }

    /** Returns the last durable batch, without waiting for a sync. */
    public long synced() {
        return synced.get();
    }

    /** Waits for the syncs in flight. The guard must refuse further ones already. */
    public void close() throws IOException {
        permits.acquireUninterruptibly(concurrentSyncs);
        try (mark) {
            for (UnsyncedSegment segment : unsynced) {
                segment.close();
            }
        } finally {
            permits.release(concurrentSyncs);
        }
    }
}
