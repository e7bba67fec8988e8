package io.ringkv.node.store.log.segment;

import io.ringkv.node.store.SyncMark;

import java.io.IOException;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Makes the log durable. One thread adds segments and records what it has written, and another thread may sync. */
public final class LogSyncer {
    private final LogFiles files;
    private final SyncMark mark;
    private final Queue<Segment> unsynced = new ConcurrentLinkedQueue<>();
    private volatile long written;
    private volatile long synced;

    public LogSyncer(LogFiles files, SyncMark mark) {
        this.files = files;
        this.mark = mark;
        this.synced = mark.number();
    }

    /** Call this method before the first write to the segment. */
    public void add(Segment segment) {
        unsynced.add(segment);
    }

    /** Records that all batches up to this one are written. */
    public void wrote(long batch) {
        written = batch;
    }

    /**
     * @param guard checked again here, because the store may have failed or closed while this call waited for the
     *     lock
     */
    public synchronized void sync(StoreGuard guard) throws IOException {
        guard.check();
        long batch = written;
        if (batch <= mark.number()) {
            return;
        }
        Iterator<Segment> segments = unsynced.iterator();
        while (segments.hasNext()) {
            Segment segment = segments.next();
            // Read before the fsync. Otherwise a write between the fsync and the seal would count
            // as synced.
            boolean sealed = segment.sealed;
            segment.file.force();
            if (!segment.directorySynced) {
                files.sync();
                segment.directorySynced = true;
            }
            if (sealed) {
                segments.remove();
            }
        }
        synced = batch;
        mark.raiseTo(batch);
    }

    /** Returns the last durable batch, without waiting for a sync. */
    public long synced() {
        return synced;
    }

    public synchronized void close() {
        mark.close();
    }
}
