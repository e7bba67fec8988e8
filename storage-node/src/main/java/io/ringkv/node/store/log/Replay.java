package io.ringkv.node.store.log;

import io.ringkv.node.store.log.segment.BatchReader;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.LogFiles;
import io.ringkv.node.store.log.segment.LogPosition;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentHeader;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.StoreGuard;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replays the log at startup, up to its first torn batch, which a crash may leave. Each segment names the previous one
 * and its valid length.
 */
final class Replay {
    private final LogFiles files;
    private final Segments segments;
    private final LogState logState;
    private final StoreGuard guard;
    private final long storeId;
    private final ByteBuffer buffer = BatchReader.newBuffer();
    private final Map<Integer, SegmentHeader> headers = new TreeMap<>();
    private final List<String> leftOver = new ArrayList<>();

    private int lastSegment;
    private long lastLength;
    private long lastBatch;
    private long bytes;
    private boolean hasHole;

    Replay(LogFiles files, Segments segments, LogState logState, StoreGuard guard, long storeId) {
        this.files = files;
        this.segments = segments;
        this.logState = logState;
        this.guard = guard;
        this.storeId = storeId;
    }

    /** @param saved where a saved index ends; null to read the whole log */
    void run(@Nullable LogPosition saved) throws IOException {
        int first = saved == null ? 0 : saved.segment();
        for (String name : files.names()) {
            int number = Segment.numberOf(name);
            segments.reserveNumber(number);
            if (number > 0) {
                readHeader(name, number, first);
            }
        }
        boolean continues =
                saved == null || read(headerAt(saved), saved.offset(), saved.batch() + 1);
        while (continues) {
            SegmentHeader next = successorOf(lastSegment);
            continues = next != null && read(next, SegmentHeader.BYTES, next.firstBatch());
        }
        for (SegmentHeader header : headers.values()) {
            hasHole = hasHole
                    || (header.firstBatch() > lastBatch
                            && hasLaterBatch(header, SegmentHeader.BYTES));
            leftOver.add(Segment.name(header.number()));
        }
    }

    private void readHeader(String name, int number, int first) throws IOException {
        byte[] bytes = new byte[SegmentHeader.BYTES];
        long size;
        try (LogFile file = files.open(name)) {
            file.read(ByteBuffer.wrap(bytes), 0);
            size = file.size();
        }
        boolean isInSavedIndex = segments.byNumber(number) != null;
        if (!SegmentHeader.isIntact(bytes)) {
            if (!isInSavedIndex) {
                leftOver.add(name);
                hasHole |= size >= SegmentHeader.BYTES;
            }
            return;
        }
        SegmentHeader header = SegmentHeader.decode(bytes);
        // A spare file gets its header before its name.
        if (header.storeId() != storeId
                || (header.number() != number && header.kind() != SegmentHeader.SPARE)) {
            throw guard.corrupt(name + " belongs to another store, or was renamed");
        }
        if (header.kind() == SegmentHeader.LOG && number >= first) {
            headers.put(number, header);
        } else if (!isInSavedIndex) {
            leftOver.add(name);
        }
    }

    private SegmentHeader headerAt(LogPosition saved) {
        SegmentHeader header = headers.get(saved.segment());
        if (header == null) {
            throw guard.corrupt(
                    "its file " + Segment.name(saved.segment()) + " is damaged at its beginning");
        }
        lastBatch = saved.batch();
        return header;
    }

    /** Returns the segment that follows. If a crash has left several, the newest one is valid. */
    private @Nullable SegmentHeader successorOf(int number) {
        SegmentHeader found = null;
        for (SegmentHeader header : headers.values()) {
            found = header.previousSegment() == number ? header : found;
        }
        return found;
    }

    /** Returns whether the segment is intact, so that the log may continue after it. */
    private boolean read(SegmentHeader header, long from, long firstBatch) throws IOException {
        headers.remove(header.number());
        SegmentHeader next = successorOf(header.number());
        Segment segment = segments.byNumber(header.number());
        if (segment == null) {
            segment = segments.add(
                    header.number(), files.open(Segment.name(header.number())), header.salt());
        }
        LogFile file = segment.file;
        long size = file.size();
        long limit = next == null ? size : Math.min(size, next.previousLength());
        segment.sealed = true;
        BatchReader reader = new BatchReader(file, segment.salt, from, limit, buffer);
        long expected = firstBatch;
        while (expected > lastBatch && reader.next() && reader.number() == expected) {
            logState.apply(reader.data(), reader.batch(), segment, reader.offset());
            lastBatch = expected++;
        }
        lastSegment = header.number();
        lastLength = reader.offset();
        bytes += lastLength - from;
        segments.grew(segment, lastLength - segment.length);
        boolean isIntact = lastLength == (next == null ? size : next.previousLength());
        hasHole |= !isIntact && hasLaterBatch(header, lastLength);
        return isIntact;
    }

    /**
     * Whether an intact later batch lies beyond the end, which a crash of the process alone cannot cause. One that was
     * written before the missing batch was synced does not count, if it says so.
     */
    private boolean hasLaterBatch(SegmentHeader header, long from) throws IOException {
        try (LogFile file = files.open(Segment.name(header.number()))) {
            long size = file.size();
            BatchReader rest = new BatchReader(file, header.salt(), from, size, buffer);
            while (size - rest.offset() >= Records.BATCH_HEADER_BYTES) {
                if (!rest.next()) {
                    rest.skip(RowLocation.UNIT);
                } else if (rest.number() > lastBatch
                        && Records.syncedBefore(rest.data(), rest.batch()) > lastBatch) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Syncs the replayed segments and removes leftover files. Call it once the log is known to be undamaged. */
    void syncAndCleanUp() throws IOException {
        for (Segment segment : segments.all()) {
            // The batches after a hole stay as its evidence, until the store is marked as suspect.
            if (!hasHole) {
                segment.dropStaleBytes();
            }
            segment.file.force();
        }
        for (String name : leftOver) {
            files.delete(name);
        }
        files.delete(IndexFormat.TEMP_FILE);
        files.delete(IndexFormat.TEMP_TABLE_FILE);
        files.sync();
    }

    /** Describes what is wrong with a truncated log. */
    String describeDamage() {
        if (!headers.isEmpty()) {
            int before = headers.values().iterator().next().previousSegment();
            if (before != lastSegment) {
                return Segment.name(before) + " or " + IndexFormat.FILE + " is missing or damaged";
            }
        }
        return lastSegment == 0
                ? "all its segments are missing or damaged"
                : Segment.name(lastSegment) + " is intact up to byte " + lastLength;
    }

    /** Whether written batches are missing before later ones. */
    boolean hasHole() {
        return hasHole;
    }

    /** Returns how many bytes of the log were read. */
    long bytes() {
        return bytes;
    }

    long lastBatch() {
        return lastBatch;
    }

    int lastSegment() {
        return lastSegment;
    }

    long lastLength() {
        return lastLength;
    }
}
