package io.ringkv.node.store.log.segment;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The files of segments that the store no longer needs. They are recycled as new segments, because syncing an overwrite
 * allocates no blocks, and so needs no commit of the file system's journal. Startup deletes any that are left.
 */
public final class SpareFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SpareFiles.class);

    /** A large store frees about this many segments with each save of its index. */
    private static final int FILES_MAX = 16;

    record Spare(int number, LogFile file, long bytes) {}

    private final LogFiles files;
    private final SerialIoExecutor background;
    private final long storeId;
    private final Deque<Spare> spares = new ArrayDeque<>();

    public SpareFiles(LogFiles files, SerialIoExecutor background, long storeId) {
        this.files = files;
        this.background = background;
        this.storeId = storeId;
    }

    /** Takes over the file of a segment that neither recovery nor a reader needs. */
    public void add(Segment segment) {
        long bytes = segment.isDamaged ? 0 : Math.max(segment.length, segment.recycledBytes);
        add(segment.number, segment.file, bytes);
    }

    /** @param bytes how many can be overwritten; with 0, the file is deleted */
    void add(int number, LogFile file, long bytes) {
        Spare spare = new Spare(number, file, bytes);
        if (bytes == 0 || spares.size() == FILES_MAX) {
            deleteLater(spare);
        } else {
            spares.addFirst(spare);
        }
    }

    /** Deletes the files that would waste space as a segment of this size, and those that would save little. */
    public void retainFor(long segmentBytes) {
        for (int left = spares.size(); left > 0; left--) {
            Spare spare = spares.removeFirst();
            if (spare.bytes > segmentBytes / 2 && spare.bytes <= segmentBytes + segmentBytes / 4) {
                spares.addLast(spare);
            } else {
                deleteLater(spare);
            }
        }
    }

    public void deleteAll() {
        spares.forEach(this::deleteLater);
        spares.clear();
    }

    /** Returns the file that is most likely in the page cache; null if there is none. */
    @Nullable
    Spare poll() {
        return spares.pollFirst();
    }

    /**
     * Makes a spare the file of this segment, on the background thread. Startup refuses a file whose header has another
     * number than its name, so the header becomes that of a spare first, and the name is durable before the next header.
     */
    void recycle(Spare spare, int number) throws IOException {
        byte[] header = new byte[SegmentHeader.BYTES];
        new SegmentHeader(SegmentHeader.SPARE, storeId, number, 0, 0, 0, 0).encode(header);
        int named = spare.number;
        try {
            spare.file.write(ByteBuffer.wrap(header), 0);
            spare.file.force();
            files.rename(Segment.name(named), Segment.name(number));
            named = number;
            files.sync();
        } catch (IOException e) {
            LOG.warn(
                    "cannot recycle {}, and will create a new file: {}",
                    Segment.name(named),
                    e.toString());
            delete(named, spare.file);
            throw e;
        }
    }

    private void deleteLater(Spare spare) {
        var unused = background.run(() -> delete(spare.number, spare.file));
    }

    /** A leftover file only wastes space. The next startup tries again. */
    private void delete(int number, LogFile file) {
        String name = Segment.name(number);
        try {
            file.close();
            files.delete(name);
        } catch (IOException e) {
            LOG.warn("cannot remove {}, which the store no longer needs: {}", name, e.toString());
        }
    }
}
