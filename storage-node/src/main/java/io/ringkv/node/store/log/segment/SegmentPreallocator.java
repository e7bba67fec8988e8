package io.ringkv.node.store.log.segment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Prepares the file of the next segment ahead of time, because the file system may block its creation until it has
 * synced other files. It recycles a spare file if there is one.
 */
public final class SegmentPreallocator {
    /** @param recycledBytes the size of the file, whose content is stale; 0 for a new one */
    private record Prepared(int number, LogFile file, long recycledBytes) {}

    private final LogFiles files;
    private final Segments segments;
    private final SpareFiles spares;
    private final SerialIoExecutor background;
    private final long storeId;

    private int lastAdded;
    private CompletableFuture<Void> preparation = CompletableFuture.completedFuture(null);
    private volatile @Nullable Prepared next;

    public SegmentPreallocator(
            LogFiles files,
            Segments segments,
            SpareFiles spares,
            SerialIoExecutor background,
            long storeId) {
        this.files = files;
        this.segments = segments;
        this.spares = spares;
        this.background = background;
        this.storeId = storeId;
    }

    /** Adds an empty segment. Its number is above those of all segments that were added before. */
    public Segment add() throws IOException {
        Prepared file = next;
        if (file == null) {
            file = create(segments.newNumber());
        } else if (file.number < lastAdded) {
            discardNext();
            file = create(segments.newNumber());
        } else {
            next = null;
        }
        lastAdded = file.number;
        int salt = file.recycledBytes == 0 ? 0 : Records.salt(storeId, file.number);
        Segment added = segments.add(file.number, file.file, salt);
        added.recycledBytes = file.recycledBytes;
        prepareNext();
        return added;
    }

    /** If this fails, a new file is created when it is needed. */
    private void prepareNext() {
        if (preparation.isDone() && next == null) {
            int number = segments.newNumber();
            SpareFiles.Spare spare = spares.poll();
            preparation = background.run(
                    () -> next = spare == null ? create(number) : recycle(spare, number));
        }
    }

    private Prepared create(int number) throws IOException {
        return new Prepared(number, files.create(Segment.name(number)), 0);
    }

    private Prepared recycle(SpareFiles.Spare spare, int number) throws IOException {
        spares.recycle(spare, number);
        return new Prepared(number, spare.file(), spare.bytes());
    }

    /** Gives the file that has been prepared, if any, to the spares. */
    public void discardNext() {
        Prepared file = next;
        if (file != null) {
            next = null;
            spares.add(file.number, file.file, file.recycledBytes);
        }
    }
}
