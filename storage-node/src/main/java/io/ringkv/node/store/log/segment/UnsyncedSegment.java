package io.ringkv.node.store.log.segment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A segment of the log until it is sealed and synced, with a file descriptor for each sync that may be in flight.
 *
 * <p>Linux reports a failed write once to each descriptor that was open by then, and may drop the data. Of two syncs on one
 * descriptor, only one would fail, and the other would acknowledge lost writes.
 */
final class UnsyncedSegment {
    private final LogFiles files;
    private final Segment segment;
    private final Deque<LogFile> idle = new ArrayDeque<>();
    private boolean isClosed;
    private volatile boolean isDirectorySynced;

    private UnsyncedSegment(LogFiles files, Segment segment) {
        this.files = files;
        this.segment = segment;
    }

    /** Call this method before the first write to the segment. */
    static UnsyncedSegment open(LogFiles files, Segment segment, int descriptors)
            throws IOException {
        UnsyncedSegment opened = new UnsyncedSegment(files, segment);
        try {
            for (int i = 0; i < descriptors; i++) {
                opened.release(files.open(Segment.name(segment.number)));
            }
        } catch (IOException e) {
            opened.close();
            throw e;
        }
        return opened;
    }

    /** Returns whether the segment needs no further sync. After a failure, no further sync may start. */
    boolean sync() throws IOException {
        // Read before the fsync. Otherwise a write between the fsync and the seal would count as
        // synced.
        boolean isSealed = segment.sealed;
        LogFile descriptor = acquire();
        if (descriptor == null) {
            return true;
        }
        try {
            descriptor.force();
            if (!isDirectorySynced) {
                files.sync();
                isDirectorySynced = true;
            }
        } catch (IOException e) {
            // It has reported the failure, and would report success to a sync that is in flight.
            descriptor.close();
            throw e;
        }
        release(descriptor);
        if (isSealed) {
            close();
        }
        return isSealed;
    }

    /** Returns null if another sync has completed the segment. */
    private synchronized @Nullable LogFile acquire() {
        return isClosed ? null : idle.pop();
    }

    private synchronized void release(LogFile descriptor) throws IOException {
        if (isClosed) {
            descriptor.close();
        } else {
            idle.push(descriptor);
        }
    }

    /** A sync in flight closes its descriptor when it returns. */
    synchronized void close() throws IOException {
        isClosed = true;
        while (!idle.isEmpty()) {
            idle.pop().close();
        }
    }
}
