package io.ringkv.node.store.log.segment;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The segments that have rows. A handle stands for a segment in memory and is reused when the segment is gone, since
 * the ever-growing segment numbers would not fit into a {@link RowLocation}.
 */
public final class Segments {
    private @Nullable Segment[] byHandle = new Segment[64];
    private long bytes;
    private long liveBytes;
    private long emptiedBytes;
    private int highestNumber;

    /** Returns a number for a new segment. */
    int newNumber() {
        return ++highestNumber;
    }

    /** Keeps new segments from getting this number. */
    public void reserveNumber(int number) {
        highestNumber = Math.max(highestNumber, number);
    }

    /** Adds an empty segment. */
    public Segment add(int number, LogFile file, int salt) {
        int handle = 0;
        while (handle < byHandle.length && byHandle[handle] != null) {
            handle++;
        }
        if (handle == byHandle.length) {
            byHandle = Arrays.copyOf(byHandle, 2 * handle);
        }
        return add(handle, number, file, salt);
    }

    private Segment add(int handle, int number, LogFile file, int salt) {
        Segment added = new Segment(handle, number, file, salt);
        byHandle[handle] = added;
        return added;
    }

    /** Adds a segment with the handle that it had before the restart. */
    public Segment restore(int handle, int number, LogFile file, int salt, long length) {
        if (handle >= byHandle.length) {
            byHandle = Arrays.copyOf(byHandle, Math.max(2 * byHandle.length, handle + 1));
        }
        Segment restored = add(handle, number, file, salt);
        grew(restored, length);
        return restored;
    }

    /** Returns null if there is no such segment. */
    @Nullable
    public Segment byNumber(int number) {
        for (Segment segment : byHandle) {
            if (segment != null && segment.number == number) {
                return segment;
            }
        }
        return null;
    }

    /** Records that a segment has no live rows. The segment stays while recovery or a cursor may need it. */
    public void emptied(Segment segment, int saves, long cursors) {
        if (segment.liveBytes != 0) {
            throw new IllegalStateException(
                    Segment.name(segment.number) + " still has rows: " + segment.liveBytes);
        }
        segment.emptied(saves, cursors);
        emptiedBytes += segment.length;
    }

    public void remove(Segment segment) {
        byHandle[segment.handle] = null;
        bytes -= segment.length;
        emptiedBytes -= segment.length;
    }

    public Segment of(long location) {
        return Objects.requireNonNull(byHandle[RowLocation.handle(location)]);
    }

    public List<Segment> all() {
        List<Segment> all = new ArrayList<>();
        for (Segment segment : byHandle) {
            if (segment != null) {
                all.add(segment);
            }
        }
        return all;
    }

    public void grew(Segment segment, long length) {
        segment.length += length;
        bytes += length;
    }

    /** Counts a row as live: it is the newest row of its key. */
    public void addLive(long location) {
        of(location).countLive(location, 1);
        liveBytes += RowLocation.size(location);
    }

    /** Counts a row as dead: it was overwritten, deleted or moved. */
    public void removeLive(long location) {
        of(location).countLive(location, -1);
        liveBytes -= RowLocation.size(location);
    }

    /** Returns the bytes of the emptied segments. */
    public long emptiedBytes() {
        return emptiedBytes;
    }

    public long bytes() {
        return bytes;
    }

    public long liveBytes() {
        return liveBytes;
    }
}
