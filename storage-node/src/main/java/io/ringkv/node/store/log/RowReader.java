package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.StoreGuard;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Reads single rows from the log, and verifies that each record is the one that the index expects. */
final class RowReader {
    private static final int BUFFER_BYTES = 64 << 10;

    /** A record that starts at most this far after the buffered bytes counts as a sequential read. */
    private static final int GAP_BYTES_MAX = 2 << 10;

    private final Segments segments;
    private final StoreGuard guard;
    private final ReadAhead readAhead;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final byte[] reusedArray = new byte[BUFFER_BYTES];
    private final CRC32C crc = new CRC32C();

    // Where the bytes in the buffer are from. The valid part of a segment never changes.
    private @Nullable Segment bufferedSegment;
    private long bufferedFrom;

    RowReader(Segments segments, StoreGuard guard, ReadAhead readAhead) {
        this.readAhead = readAhead;
        this.segments = segments;
        this.guard = guard;
    }

    byte[] row(KeyRef key, long location) {
        byte[] data = record(key, location);
        int from = Records.HEADER_BYTES + key.length;
        return Arrays.copyOfRange(data, from, from + Records.rowLength(data, 0));
    }

    /** Returns an array that starts with the row's record. It is valid until the next call. */
    byte[] record(KeyRef key, long location) {
        guard.check();
        Segment segment = segments.of(location);
        int size = RowLocation.size(location);
        byte[] data = size <= BUFFER_BYTES ? reusedArray : new byte[size];
        int read;
        try {
            read = read(segment, RowLocation.offset(location), data, size);
        } catch (IOException e) {
            throw guard.failed("read from the store", e);
        }
        if (!Records.isIntact(data, 0, read, crc, segment.salt) || !isPutOf(data, key)) {
            throw guard.corrupt("the row of a key of slot " + key.slot + " is damaged in "
                    + Segment.name(segment.number) + " at " + RowLocation.offset(location));
        }
        return data;
    }

    /** Returns the number of bytes read, since the rounded size may reach beyond the end of the segment. */
    private int read(Segment segment, long at, byte[] into, int size) throws IOException {
        int read = 0;
        while (read < size) {
            int wanted = Math.min(BUFFER_BYTES, size - read);
            int offset = fill(segment, at + read, wanted);
            int part = Math.min(wanted, buffer.limit() - offset);
            buffer.get(offset, into, read, part);
            read += part;
            if (part < BUFFER_BYTES) {
                return read;
            }
        }
        return read;
    }

    /**
     * Returns where the buffer has these bytes. Pages and tombstones are often read in the order in which they were written, so
     * each sequential read takes twice as much as the last one.
     */
    private int fill(Segment segment, long at, int size) throws IOException {
        long offset = segment.equals(bufferedSegment) ? at - bufferedFrom : -1;
        if (offset >= 0 && offset + size <= buffer.limit()) {
            return (int) offset;
        }
        boolean isSequential = offset >= 0 && offset <= buffer.limit() + GAP_BYTES_MAX;
        long length = isSequential ? Math.min(BUFFER_BYTES, size + 2 * buffer.limit()) : size;
        bufferedSegment = null;
        try {
            readIntoBuffer(segment, at, length);
        } catch (IOException e) {
            if (length == size) {
                throw e;
            }
            // An unreadable sector with only dead rows must not fail the store.
            readIntoBuffer(segment, at, size);
        }
        return 0;
    }

    private void readIntoBuffer(Segment segment, long at, long length) throws IOException {
        readAhead.timedRead(
                segment.file,
                buffer.clear().limit((int) Math.max(0, Math.min(length, segment.length - at))),
                at);
        buffer.flip();
        bufferedSegment = segment;
        bufferedFrom = at;
    }

    private static boolean isPutOf(byte[] data, KeyRef key) {
        int from = Records.HEADER_BYTES;
        return (Records.changes(data, 0) & Records.PUT) != 0
                && Records.slot(data, 0) == key.slot
                && Records.space(data, 0) == key.space
                && Records.keyLength(data, 0) == key.length
                && Arrays.equals(
                        data, from, from + key.length, key.bytes, key.from, key.from + key.length);
    }
}
