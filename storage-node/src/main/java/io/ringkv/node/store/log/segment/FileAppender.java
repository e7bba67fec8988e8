package io.ringkv.node.store.log.segment;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes arrays to files through one direct buffer. Java itself would cache a direct buffer as large as the largest
 * array.
 */
public final class FileAppender {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int PAGE_BYTES = 4 << 10;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);

    /**
     * Writes a short header, which may be empty, and then the data at the end of a segment. Overwriting part of a page that is
     * not cached would read it from the disk first. So writes end at page boundaries, in a recycled file also the last one.
     */
    public void append(Segment segment, byte[] header, int headerBytes, byte[] data, int length)
            throws IOException {
        long at = segment.length;
        buffer.clear().limit(BUFFER_BYTES - (int) (at % PAGE_BYTES)).put(header, 0, headerBytes);
        for (int from = 0; from < length; buffer.clear()) {
            int part = Math.min(buffer.remaining(), length - from);
            buffer.put(data, from, part);
            from += part;
            long end = at + buffer.position();
            int rest = (int) (-end & PAGE_BYTES - 1);
            if (end + rest <= segment.recycledBytes && end + rest - PAGE_BYTES >= at) {
                buffer.put(ZEROS, 0, rest);
            }
            segment.file.write(buffer.flip(), at);
            at = end;
        }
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
