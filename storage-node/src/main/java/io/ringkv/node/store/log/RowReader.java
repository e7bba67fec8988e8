package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;
import io.ringkv.node.store.log.segment.StoreGuard;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Reads single rows from the log, and verifies that each record is the one that the index expects. */
final class RowReader {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Segments segments;
    private final StoreGuard guard;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final byte[] reusedArray = new byte[BUFFER_BYTES];
    private final CRC32C crc = new CRC32C();

    RowReader(Segments segments, StoreGuard guard) {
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
            read = read(segment.file, RowLocation.offset(location), data, size);
        } catch (IOException e) {
            throw guard.failed("read from the store", e);
        }
        if (!Records.isIntact(data, 0, read, crc) || !isPutOf(data, key)) {
            throw guard.corrupt("the row of a key of slot " + key.slot + " is damaged in "
                    + Segment.name(segment.number) + " at " + RowLocation.offset(location));
        }
        return data;
    }

    /** Returns the number of bytes read, since the rounded size may reach beyond the end of the file. */
    private int read(LogFile file, long at, byte[] into, int size) throws IOException {
        int read = 0;
        while (read < size) {
            buffer.clear().limit(Math.min(BUFFER_BYTES, size - read));
            file.read(buffer, at + read);
            int part = buffer.flip().limit();
            buffer.get(into, read, part);
            read += part;
            if (part < BUFFER_BYTES) {
                return read;
            }
        }
        return read;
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
