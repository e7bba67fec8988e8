package io.ringkv.node.store.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes arrays to files through one direct buffer. Java itself would cache a direct buffer as large as the largest
 * array.
 */
public final class FileAppender {
    private static final int BUFFER_BYTES = 256 << 10;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);

    /** Writes a short header, which may be empty, and then the data. */
    public void write(
            LogFile file, long at, byte[] header, int headerBytes, byte[] data, int length)
            throws IOException {
        buffer.clear().put(header, 0, headerBytes);
        long next = at;
        int from = 0;
        do {
            int part = Math.min(buffer.remaining(), length - from);
            buffer.put(data, from, part).flip();
            int bytes = buffer.limit();
            file.write(buffer, next);
            next += bytes;
            from += part;
            buffer.clear();
        } while (from < length);
    }

    /** @param length at most 256 KiB */
    public void writeZeros(LogFile file, long at, int length) throws IOException {
        buffer.clear();
        while (buffer.position() < length) {
            buffer.putLong(0);
        }
        file.write(buffer.flip(), at);
    }
}
