package io.ringkv.node.store.log.segment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Creates the file of the next segment ahead of time, because the file system may block the creation until it has
 * synced other files.
 */
public final class SegmentPreallocator {
    private final LogFiles files;
    private final Segments segments;
    private final SerialIoExecutor background;
    private int lastAdded;
    private int number;
    private CompletableFuture<Void> creation = CompletableFuture.completedFuture(null);
    private volatile @Nullable LogFile next;

    public SegmentPreallocator(LogFiles files, Segments segments, SerialIoExecutor background) {
        this.files = files;
        this.segments = segments;
        this.background = background;
    }

    /** Adds an empty segment. Its number is above those of all segments that were added before. */
    public Segment add() throws IOException {
        LogFile file = next;
        if (file != null && number < lastAdded) {
            close();
            file = null;
        }
        if (file == null) {
            lastAdded = segments.newNumber();
            file = files.create(Segment.name(lastAdded));
        } else {
            lastAdded = number;
            next = null;
        }
        Segment added = segments.add(lastAdded, file);
        precreateNext();
        return added;
    }

    /** If this fails, the next segment is created when it is needed, and that attempt reports the error. */
    private void precreateNext() {
        if (creation.isDone() && next == null) {
            number = segments.newNumber();
            String name = Segment.name(number);
            creation = background.run(() -> next = files.create(name));
        }
    }

    /** Removes the file that was created ahead of time. The background thread must not be creating one. */
    public void close() throws IOException {
        LogFile file = next;
        next = null;
        if (file != null) {
            file.close();
            files.delete(Segment.name(number));
        }
    }
}
