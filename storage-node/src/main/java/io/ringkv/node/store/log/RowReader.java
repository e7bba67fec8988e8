package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.segment.Condition;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.Place;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.Segments;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Reads single rows from the log, and verifies that each record is the one that the index expects. */
final class RowReader {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Segments segments;
    private final Condition condition;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final byte[] small = new byte[BUFFER_BYTES];
    private final CRC32C crc = new CRC32C();

    RowReader(Segments segments, Condition condition) {
        this.segments = segments;
        this.condition = condition;
    }

    byte[] row(KeyRef key, long place) {
        byte[] text = record(key, place);
        int from = Records.HEAD + key.length;
        return Arrays.copyOfRange(text, from, from + Records.rowLength(text, 0));
    }

    /** Returns an array that starts with the row's record. It is valid until the next call. */
    byte[] record(KeyRef key, long place) {
        condition.check();
        Segment segment = segments.of(place);
        int size = Place.size(place);
        byte[] text = size <= BUFFER_BYTES ? small : new byte[size];
        int read;
        try {
            read = read(segment.file, Place.offset(place), text, size);
        } catch (IOException e) {
            throw condition.failed("read from the store", e);
        }
        if (!Records.isWhole(text, 0, read, crc) || !isOf(text, key)) {
            throw condition.corrupt("the row of a key of slot " + key.slot + " is damaged in "
                    + Segment.name(segment.number) + " at " + Place.offset(place));
        }
        return text;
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

    private static boolean isOf(byte[] text, KeyRef key) {
        int from = Records.HEAD;
        return (Records.changes(text, 0) & Records.PUT) != 0
                && Records.slot(text, 0) == key.slot
                && Records.space(text, 0) == key.space
                && Records.keyLength(text, 0) == key.length
                && Arrays.equals(
                        text, from, from + key.length, key.bytes, key.from, key.from + key.length);
    }
}
